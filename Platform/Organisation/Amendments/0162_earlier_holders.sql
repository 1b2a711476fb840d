-- Who held the thing before. Earlier rows have that person's name at the end of `was`.
alter table amendment add column was_member ctext;
