namespace Platform.Organisation;

/// <summary>
/// The link that a hub prints while it is not set up. Whoever reads the server's output could run its commands too.
/// </summary>
public sealed class SetupLinks(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>
    /// Nobody is on the roster, or a set-up has begun and nobody has signed in since. People who came in any other way close it.
    /// </summary>
    internal static Sql Open =>
        $"""
            not exists (select 1 from setup where ended_at is not null) and (not exists (select 1 from member)
                or (exists (select 1 from setup) and not exists (select 1 from member m
                where {SignedIn.Ever($"m.id")})))
            """;

    /// <summary>For the transaction of an import at the command line, whose people come in by their codes instead.</summary>
    public static Sql[] End(DateTimeOffset now)
    {
        Sql begun = $"update setup set ended_at = {now} where ended_at is null";
        Sql links = $"delete from setup_link";
        return [begun, links];
    }

    public async Task<bool> IsOpen() => await database.First<long>($"select case when {Open} then 1 else 0 end") == 1;

    /// <summary>A new secret; null where the hub is set up.</summary>
    /// <param name="alone">
    /// Earlier links stop working. In a cluster they stay, or each node that starts would void the others'.
    /// </param>
    public async Task<string?> Issue(bool alone)
    {
        if (!await IsOpen())
        {
            return null;
        }

        if (alone)
        {
            await database.Execute($"delete from setup_link");
        }

        var secret = Ids.New("");
        await database.Execute(
            $"insert into setup_link (id, until) values ({SessionToken.IdOf(secret)}, {clock.Now() + AccountLimits.CodeLife})"
        );
        return secret;
    }

    public async Task<bool> Admits(string? secret) =>
        await database.First<string>(
            $"select id from setup_link where id = {SessionToken.IdOf(secret ?? "")} and until > {clock.Now()}"
        )
            is not null
        && await IsOpen();
}
