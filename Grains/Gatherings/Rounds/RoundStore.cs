namespace Grains.Gatherings;

/// <summary>The rounds of a gathering as they are stored.</summary>
/// <param name="Secrets">The secret state of the running round. Null if none runs, or if it cannot be decrypted.</param>
/// <param name="Unacknowledged">
/// Opinions whose rows were committed although the secret state was not kept. Their authors never got an
/// acknowledgement, so the room deletes them.
/// </param>
public sealed record StoredRounds(IReadOnlyList<RoundRow> Rounds, RoundSecrets? Secrets, string[] Unacknowledged);

/// <summary>
/// The current revision of the rounds, and the opinions that officers have hidden through the HTTP API.
/// </summary>
public sealed record RoundChanges(long Revision, HashSet<string> Hidden);

/// <summary>
/// Loads the rounds of opinions for a gathering's grain, and finds changes that were made outside the grain.
/// </summary>
internal sealed class RoundStore(HubDatabase database)
{
    public async Task<StoredRounds> Load(string gathering, CancellationToken cancellation)
    {
        var rounds = await database.Query<RoundRow>(RoundRow.Get(gathering), cancellation);
        if (rounds is not [.., { IsRunning: true } running])
        {
            return new StoredRounds(rounds, null, []);
        }

        // The secret state is stored as one encrypted value, a "seal", in the same table as anonymous polls' counts.
        var seals = await PollSeals.From(database).Read(gathering, cancellation);
        var seal = seals.GetValueOrDefault(new OpinionRows(gathering, running.Number).SealName);
        if (seal is null || RoundSecrets.Open(seal) is not { } secrets)
        {
            return new StoredRounds(rounds, null, []);
        }

        // Fill in each opinion (card) of the secret state from its row. A batch number means that members can see it.
        var unacknowledged = new List<string>();
        foreach (var (id, text, author, batch, hiddenBy) in await Opinions(gathering, running.Number, cancellation))
        {
            if (secrets.Find(id) is { } card)
            {
                (card.Text, card.Author) = (text, author);
                (card.IsReleased, card.IsHidden) = (batch > 0, hiddenBy is not null);
            }
            else
            {
                unacknowledged.Add(id);
            }
        }

        return new StoredRounds(rounds, secrets, [.. unacknowledged]);
    }

    /// <summary>Null if nothing has changed since that revision.</summary>
    public async Task<RoundChanges?> Changes(string gathering, long known)
    {
        var revision = await database.First<long>(
            $"select cast(coalesce(sum(version), 0) as bigint) from opinion_round where gathering = {gathering}"
        );
        Sql hidden = $"select id from opinion where gathering = {gathering} and hidden_by is not null";
        return revision == known ? null : new RoundChanges(revision, [.. await database.Query<string>(hidden)]);
    }

    private Task<IReadOnlyList<(string, string, string?, long, string?)>> Opinions(
        string gathering,
        int round,
        CancellationToken cancellation
    ) =>
        database.Query<(string, string, string?, long, string?)>(
            $"select id, text, author, batch, hidden_by from opinion where gathering = {gathering} and round = {round}",
            cancellation
        );
}
