-- Who has voted is now kept inside the seal. A running election can't be counted on, so everybody votes again.
drop table virtual_ballot;
delete from command where subject like '%/CastVote';
update ballot_count set counts = '', earlier = '' where poll in (select id from virtual_election);
update virtual_election set ballots = 0 where closed_at is null;
create index virtual_election_node on virtual_election (node, closed_at);

-- Which of the tally's counts is the candidate's. One who leaves keeps the place, so that nobody inherits their votes.
alter table virtual_candidate add column place bigint not null default 0;
alter table virtual_candidate add column withdrawn bigint not null default 0;
update virtual_candidate set place = (
    select count(*) from virtual_candidate o where o.election = virtual_candidate.election and o.member < virtual_candidate.member);
