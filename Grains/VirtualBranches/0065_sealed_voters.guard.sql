select 'the election in “' || n.name || '”'
from virtual_election e join node n on n.id = e.node
where e.closed_at is null and e.ballots > 0
