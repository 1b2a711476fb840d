-- Without row numbers, which tell the order of the votes.
create table virtual_ballot_next (
    election ctext not null,
    member ctext not null,
    primary key (election, member)
) without rowid;
insert into virtual_ballot_next select election, member from virtual_ballot;
drop table virtual_ballot;
alter table virtual_ballot_next rename to virtual_ballot;
