-- What a running election counted stood here unsealed: it is counted anew, in ballot_count (gathering: the node).
delete from virtual_ballot where election in (select id from virtual_election where closed_at is null);
update virtual_election set ballots = 0 where closed_at is null;
alter table virtual_election drop column tally;
