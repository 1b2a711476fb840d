create trigger rights_reset_insert after insert on dues_request when new.is_reset = 1
begin
    insert into rights_change (subject) values (new.member);
end;

create trigger rights_reset_update after update of state, witness on dues_request when new.kind = 'Identity'
begin
    insert into rights_change (subject) values (new.member);
end;
