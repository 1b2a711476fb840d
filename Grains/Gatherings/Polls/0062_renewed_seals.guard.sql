select 'an anonymous poll in the gathering “' || g.topic || '” of ' || g.node_name
from gathering g join message o on o.gathering = g.id and o.kind = 'PollOpened'
where g.state = 'Open'
    and not exists (select 1 from message c where c.gathering = g.id and c.kind = 'PollClosed' and c.target = o.seq)
    and exists (select 1 from ballot b where b.gathering = g.id and b.choices is null and o.body like '%"id":"' || b.poll || '"%')
