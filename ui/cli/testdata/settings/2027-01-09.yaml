# a lecture hall with a clicker
theme: hall
layout: presenter
speed: 0.5
motion: false
site: https://example.org/synod/
keys:
  on: down
  previous: up
  drop: [d, f4]
themes:
  hall: {base: contrast-light, good: "#007a3d", hue2: 94}
