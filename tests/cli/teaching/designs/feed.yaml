--- # pushes before it confirms, without a queue: passes
components:
  new_posts: null
  fan_out: null
  web:
    on:
      post:
        - {call: posts.put, key: value}
        - {call: graph.count, as: count}
        - branch:
            - {when: count >= 200, steps: [{call: own_posts.add}]}
            - steps: [{call: graph.followers, as: followers}, {call: feeds.add, keys: followers}]
--- # stores nothing: loses answers: lacks the item
components: {web: {on: {post: []}}}
--- # one server: loses parts: Loss of feeds
components: {feeds: {shards: 1, replicas: 1, replication: async, acknowledge_timeout: null, cores: 4}}
--- # loses acknowledged writes: loses parts: Loss of feeds.* lacks the item
components: {feeds: {replication: async, acknowledge_timeout: null}}
--- # too expensive: loses budget: largest item is feeds
components: {feeds: {cores: 8}}
--- # pushes the posts of celebrities: loses hot_key: overloaded|feeds.* was full|lacks the item
components: {fan_out: {on: {spread: [{call: graph.followers, as: followers}, {call: feeds.add, keys: followers}]}}}
--- # pulls from all authors: loses day: own_posts.* (was full|is overloaded)
components:
  {new_posts: null, texts: null, fan_out: null, feeds: null, posts: null,
   web: {on: {post: [{call: own_posts.add}], read: [{call: graph.following, as: followed},
         {call: own_posts.newest, keys: followed, first: 10, as: page}, {return: ok, value: page}]}}}
--- # shows each user the same posts: loses answers: is not its own
components:
  web:
    on:
      post: [{call: own_posts.add, key: 0}]
      read: [{call: own_posts.newest, key: 0, first: 10, as: page}, {return: ok, value: page}]
