create trigger rights_reset_insert after insert on dues_request for each row when (new.is_reset = 1)
execute function rights_changed('member');

create trigger rights_reset_update after update of state, witness on dues_request for each row when (new.kind = 'Identity')
execute function rights_changed('member');
