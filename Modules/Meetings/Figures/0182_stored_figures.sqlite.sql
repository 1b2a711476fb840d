create trigger figures_roster_line_insert after insert on roster_line
begin
    update gathering set expected_count = null where id = new.gathering and expected_count is not null;
end;

create trigger figures_roster_line_update after update of member, expected, eligible on roster_line
begin
    update gathering set expected_count = null where id = new.gathering and expected_count is not null;
end;

create trigger figures_roster_line_delete after delete on roster_line
begin
    update gathering set expected_count = null where id = old.gathering and expected_count is not null;
end;

create trigger figures_attendance_mark_insert after insert on attendance_mark
begin
    update gathering set expected_count = null where id = new.gathering and expected_count is not null;
end;

create trigger figures_attendance_mark_update after update of member, inside on attendance_mark
begin
    update gathering set expected_count = null where id = new.gathering and expected_count is not null;
end;

create trigger figures_attendance_mark_delete after delete on attendance_mark
begin
    update gathering set expected_count = null where id = old.gathering and expected_count is not null;
end;

create trigger figures_excuse_insert after insert on excuse
begin
    update gathering set expected_count = null where id = new.gathering and expected_count is not null;
end;

create trigger figures_excuse_update after update of member on excuse
begin
    update gathering set expected_count = null where id = new.gathering and expected_count is not null;
end;

create trigger figures_excuse_delete after delete on excuse
begin
    update gathering set expected_count = null where id = old.gathering and expected_count is not null;
end;
