using Grains.Time;
using Storage;

namespace Grains.Dues;

/// <summary>
/// An officer who issues a sign-in code could use it to read the member's income. So a new code hides the member's dues until
/// another officer confirms that the member has the account. A code from the command line lifts the lock.
/// </summary>
internal static class DuesLock
{
    private static Sql Locks => $"kind = 'Identity' and state in ('Pending', 'Refused')";

    /// <summary>Statements for the transaction that stores the code.</summary>
    public static Sql[] AfterNewCode(string member, string officer, DateTimeOffset now)
    {
        Sql closeEarlier = $"update dues_request set state = 'Closed', decided_at = {now} where member = {member} and {Locks}";
        Sql ask = $"""
            insert into dues_request (id, member, kind, state, desk, since, quarters, barred, note, answer, at)
            select {Ids.New("d-")}, m.id, 'Identity', 'Pending', case when n.kind = 'Group' then n.parent else n.id end,
                {new HubCalendar().DateOf(now).FirstOfMonth()}, 0, o.id, '', '', {now}
            from member m join node n on n.id = m.node join member o on o.id = {officer}
            where m.id = {member} and (exists (select 1 from dues_base where member = m.id) or exists (select 1 from dues_request where member = m.id and fen is not null))
            """;
        return [closeEarlier, ask];
    }

    public static async Task<bool> IsOn(HubDatabase database, string member) =>
        await database.First<string>($"select id from dues_request where member = {member} and {Locks}") is not null;
}
