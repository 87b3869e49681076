# The settings of the site. __main__.py adds the folders, and the navigation from docs/README.md.
site_name: napkin
site_description: Simulate a system design before you build it
use_directory_urls: false  # a browser opens no index.html for a folder on a disk
strict: true
theme:
  name: material
  font: false  # web fonts need a network
  features: [navigation.tabs]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light colours}
extra: {homepage: index.html}
extra_css: [manual.css]
markdown_extensions:
  - attr_list
  - toc: {permalink: true}
  - pymdownx.escapeall
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        # For the class "mermaid", the theme would load a script from the network.
        - {name: mermaid, class: diagram, format: !!python/name:pymdownx.superfences.fence_div_format ""}
