-- On SQLite: the key that counts is sealed with, and the seal before it, which holds until that key is stored.
alter table ballot_count add column key_id ctext not null default '';
alter table ballot_count add column earlier ctext not null default '';

-- Who has voted in secret is now kept inside the seal. What was running can't be counted on, and is held again.
update ballot_count set counts = '' where poll not like 'opinion.%' and poll not in (select id from virtual_election);
delete from ballot where choices is null;
alter table secret_box_voter drop column request;
