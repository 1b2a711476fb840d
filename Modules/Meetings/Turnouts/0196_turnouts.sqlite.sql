-- Meetings whose turnout has to be counted again, and members who may have belonged elsewhere than was thought.
create table turnout_due (
    id integer primary key autoincrement,
    gathering ctext,
    member ctext
);

-- A change of its roster, marks or excuses clears `expected_count`, and arrives here once that is filled in again.
create trigger turnout_gathering_update after update of expected_count, state, opened_at, type on gathering
when (old.expected_count is null and new.expected_count is not null)
    or (old.state in ('Closed', 'Signed') and (old.state <> new.state or old.opened_at is not new.opened_at or old.type <> new.type))
    or (old.state <> new.state and new.state in ('Closed', 'Signed'))
begin
    insert into turnout_due (gathering) values (new.id);
end;

create trigger turnout_gathering_delete after delete on gathering when old.state in ('Closed', 'Signed')
begin
    insert into turnout_due (gathering) values (old.id);
end;

create trigger turnout_late_entry after update of counted_expected, counted_present, counted_excused on late_entry
begin
    insert into turnout_due (gathering) values (new.gathering);
end;

create trigger turnout_standing after insert on organisation_change when new.kind = 'Standing' and new.from_node <> new.to_node
begin
    insert into turnout_due (member) values (new.subject);
end;

create trigger turnout_past_stay_insert after insert on past_stay
begin
    insert into turnout_due (member) values (new.member);
end;

create trigger turnout_past_stay_update after update on past_stay
begin
    insert into turnout_due (member) values (old.member), (new.member);
end;

create trigger turnout_past_stay_delete after delete on past_stay
begin
    insert into turnout_due (member) values (old.member);
end;
