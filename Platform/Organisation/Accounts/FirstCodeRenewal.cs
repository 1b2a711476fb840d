using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Organisation;

[method: ExplicitConstructor]
public sealed record WaitingMember(string Id, string Number, string Name);

/// <summary>New first codes for everybody who has never signed in, given at the command line.</summary>
public sealed class FirstCodeRenewal(HubDatabase database)
{
    // An officer's code is newer than the import's, and stays.
    private static Sql Waits =>
        $"""
            credential.must_change = 1 and credential.code_until is null and credential.locked_at is null
                and not {SignedIn.Ever($"credential.member")}
            """;

    public Task<IReadOnlyList<WaitingMember>> Waiting(CancellationToken cancellation) =>
        database.Query<WaitingMember>(
            $"select m.id, m.number, m.name from credential join member m on m.id = credential.member where {Waits} order by m.number",
            cancellation
        );

    /// <param name="hashes">By member.</param>
    public Task Replace(
        IReadOnlyDictionary<string, string> hashes,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                foreach (var (member, hash) in hashes)
                {
                    await transaction.Execute(
                        $"""
                        update credential set hash = {hash}, first_code_until = {now + AccountLimits.FirstCodeLife}
                        where member = {member} and {Waits}
                        """
                    );
                }

                // No officer has seen the new codes.
                await IdentityLock.AfterNewCodes(database, transaction, [.. hashes.Keys], RosterAct.Hub.Actor, now);
                var record = new AuditWrite(now, RosterAct.Hub.Actor, AccountActions.Code, "", $"{hashes.Count}");
                await AuditRows.AppendAsync(database, connection, transaction, [record], cancellation);
                return hashes.Count;
            },
            cancellation
        );
}
