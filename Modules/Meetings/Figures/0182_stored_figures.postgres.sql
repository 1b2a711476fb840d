create function forget_figures() returns trigger language plpgsql as $forget$
declare
    meeting text;
begin
    if tg_op = 'DELETE' then meeting := old.gathering; else meeting := new.gathering; end if;
    -- The lock makes a count that is under way either wait for this change or be cleared by it.
    perform 1 from gathering
    where id = meeting and (expected_count is not null or state not in ('Planned', 'Open')) for update;
    if found then
        update gathering set expected_count = null where id = meeting and expected_count is not null;
    end if;
    return null;
end $forget$;

create trigger figures_roster_line after insert or delete or update of member, expected, eligible on roster_line
for each row execute function forget_figures();

create trigger figures_attendance_mark after insert or delete or update of member, inside on attendance_mark
for each row execute function forget_figures();

create trigger figures_excuse after insert or delete or update of member on excuse
for each row execute function forget_figures();
