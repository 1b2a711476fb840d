-- A member's lines lie far apart. The index answers what each visit asks without reading them.
drop index inbox_place;
create index inbox_place on inbox (member, place, at, read_at, urgency);
