-- Members whose rights changed lately, by any program; an empty subject means anybody. noticed_at is when the clock first
-- saw the row, which then stays a minute.
create index rights_change_noticed on rights_change (noticed_at);

-- Terms also begin and end by the clock alone.
create index office_begins on office (since);
create index office_ends on office (until) where until is not null;
