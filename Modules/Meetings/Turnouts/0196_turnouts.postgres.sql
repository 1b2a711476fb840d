-- Meetings whose turnout has to be counted again, and members who may have belonged elsewhere than was thought.
create table turnout_due (
    id bigint generated always as identity primary key,
    gathering ctext,
    member ctext
);

-- The argument names the column of the changed row that holds the meeting's id.
create function note_meeting_due() returns trigger language plpgsql as $note$
begin
    insert into turnout_due (gathering) values (coalesce(to_jsonb(new), to_jsonb(old)) ->> tg_argv[0]);
    return null;
end $note$;

create function note_member_due() returns trigger language plpgsql as $note$
begin
    insert into turnout_due (member)
    select id from (select to_jsonb(old) ->> tg_argv[0] union select to_jsonb(new) ->> tg_argv[0]) changed (id) where id is not null;
    return null;
end $note$;

-- A change of its roster, marks or excuses clears `expected_count`, and arrives here once that is filled in again.
create trigger turnout_gathering_update after update of expected_count, state, opened_at, type on gathering for each row
when ((old.expected_count is null and new.expected_count is not null)
    or (old.state in ('Closed', 'Signed') and (old.state <> new.state or old.opened_at is distinct from new.opened_at or old.type <> new.type))
    or (old.state <> new.state and new.state in ('Closed', 'Signed')))
execute function note_meeting_due('id');

create trigger turnout_gathering_delete after delete on gathering for each row when (old.state in ('Closed', 'Signed'))
execute function note_meeting_due('id');

create trigger turnout_late_entry after update of counted_expected, counted_present, counted_excused on late_entry for each row
execute function note_meeting_due('gathering');

create trigger turnout_standing after insert on organisation_change for each row when (new.kind = 'Standing' and new.from_node <> new.to_node)
execute function note_member_due('subject');

create trigger turnout_past_stay after insert or update or delete on past_stay for each row
execute function note_member_due('member');
