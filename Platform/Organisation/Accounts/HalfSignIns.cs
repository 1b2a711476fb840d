namespace Platform.Organisation;

/// <summary>Somebody whom the password or a provider has shown to be the member.</summary>
/// <param name="Hash">The password's hash at that moment. With another one by now, no session opens.</param>
/// <param name="Links">The outside identity that they came from is to be linked.</param>
[method: ExplicitConstructor]
public sealed record Entrant(string Member, string Hash, string Device, bool IsKnown, Provider? Provider, bool Links);

/// <summary>Sign-ins that wait for their second step, which may come to any web node.</summary>
public sealed class HalfSignIns(HubDatabase database, TimeProvider clock) : IFeature
{
    public static readonly TimeSpan Life = TimeSpan.FromMinutes(10);

    public async Task Keep(string id, Entrant it)
    {
        await database.Execute($"delete from half_sign_in where until <= {clock.Now()}");
        await database.Execute(
            $"""
            insert into half_sign_in (id, member, hash, device, is_known, provider, links, until)
            values ({id}, {it.Member}, {it.Hash}, {it.Device}, {it.IsKnown}, {it.Provider}, {it.Links},
                {clock.Now() + Life})
            """
        );
    }

    public Task<Entrant?> Find(string id) =>
        database.First<Entrant>(
            $"select member, hash, device, is_known, provider, links from half_sign_in where id = {id} and until > {clock.Now()}"
        );

    /// <summary>True only the first time.</summary>
    public async Task<bool> Spend(string id) => await database.Execute($"delete from half_sign_in where id = {id}") > 0;
}
