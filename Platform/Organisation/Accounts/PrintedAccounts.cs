namespace Platform.Organisation;

/// <summary>The one account that stays open when the demo's are closed, and its new password.</summary>
public sealed record KeptSignIn(string Number, string Password);

/// <summary>
/// The demo's accounts, which anybody can enter. They are closed in the transaction that imports real people.
/// </summary>
public sealed class PrintedAccounts(HubDatabase database) : IFeature
{
    private static Sql Members => $"select member from credential where printed = 1";

    public Task Mark(string[] numbers) =>
        database.Execute(
            $"update credential set printed = 1 where member in (select id from member where number in {numbers})"
        );

    public async Task<bool> AreOpen() => await database.First<string>($"{Members} limit 1") is not null;

    public async Task<bool> AreClosedBy(RosterPlan? plan) => plan is { Members.Count: > 0 } && await AreOpen();

    /// <summary>The number of the account that stays open; null for an importer who has an account of their own.</summary>
    /// <param name="importer">Null at the command line, which gets the highest secretary's account.</param>
    public Task<string?> NumberToKeep(string? importer) =>
        database.First<string>(
            $"""
            select m.number from member m
            left join office o on o.member = m.id and o.role = 'Secretary' and o.ended_at is null and o.node like 'b-%'
            left join node n on n.id = o.node
            where m.id in ({Members}) and ({importer is null} = 1 or m.id = {importer ?? ""})
            order by length(n.path) nulls last, m.number limit 1
            """
        );

    /// <summary>
    /// Whoever came in through a printed account or the demo's simulated company is signed out, and so are their programs.
    /// </summary>
    /// <param name="session">The importer's, which goes on.</param>
    /// <param name="hash">Of the new password for the account of that <paramref name="number"/>.</param>
    public static Sql[] Close(string session, string number, string hash)
    {
        Sql sessions = $"delete from session where id <> {session} and (member in ({Members}) or provider is not null)";
        Sql tokens = $"delete from api_token where made_by in ({Members})";
        Sql calendars = $"delete from calendar_address where member in ({Members})";
        Sql passkeys = $"delete from passkey where member in ({Members})";
        Sql authenticators = $"delete from authenticator where member in ({Members})";
        Sql identities = $"delete from oidc_identity where member in ({Members})";
        Sql phones = $"delete from contact where member in ({Members})";
        Sql passwords = $"""
            update credential set printed = 0,
                hash = case when member in (select id from member where number = {number}) then {hash} else '' end
            where printed = 1
            """;
        return [sessions, tokens, calendars, passkeys, authenticators, identities, phones, passwords];
    }
}
