# yaml-language-server: $schema=../../napkin.schema.json
# Pictures do not pass the web servers. A phone puts a photo into the object store of the nearest
# region, which copies it to the others, and readers get it from the edge of a CDN in their own city.
#
# A photo in a chat is read once, so it is a miss. The portraits of contacts are read again and again.
napkin: 1
name: CDN and object store

params: {contacts: 1M}

components:
  cdn: {kind: cdn, origin: pictures.get, timeout: 2s, warm: {objects: "{contacts / 100}", bytes: 20kB}}
  pictures: {kind: object_store, regions: [east, west, south], objects: "{contacts}", bytes: 20kB}
