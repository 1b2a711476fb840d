using Dapper;

namespace Grains.VirtualBranches;

/// <summary>
/// What tells that a virtual branch has changed: its version, and what offices and the tree change without raising it.
/// </summary>
[method: ExplicitConstructor]
internal sealed record VirtualStamp(long Version, string Name, string? CountyPath, string? Secretary)
{
    public static VirtualStamp? From(VirtualBranchRow? row) =>
        row is null ? null : new(row.Version, row.Name, row.CountyPath, row.Secretary);
}

/// <summary>
/// The settings, applications and election that a <see cref="VirtualBranchGrain"/> holds. Each turn compares one
/// <see cref="VirtualStamp"/> with the database, so nobody who changes the branch elsewhere has to tell the grain, and
/// a commit whose outcome was unknown is found too. The tally stays sealed (ADR 9).
/// </summary>
internal sealed class VirtualBranchState(string node, VirtualQueries queries)
{
    private VirtualBranchRow? _row;
    private HashSet<string> _applicants = [];

    /// <summary>As of the last <see cref="Current"/>.</summary>
    public IReadOnlySet<string> Applicants => _applicants;

    /// <summary>Null where it was never founded.</summary>
    public async Task<VirtualBranchRow?> Current()
    {
        if (await queries.Stamp(node) != VirtualStamp.From(_row))
        {
            // In this order: a change between the two leaves an old version, on which nothing can be committed.
            var row = await queries.Row(node);
            _applicants = [.. await queries.Applicants(node)];
            _row = row;
        }
        else if (_row is { ElectionId: { } election, Election: null })
        {
            _row = _row with { Election = await queries.Election(election) };
        }

        return _row;
    }

    /// <summary>Follows what was decided on this state and is committed.</summary>
    public void Apply(IEnumerable<RelationWrite> writes)
    {
        foreach (var write in writes)
        {
            switch (write)
            {
                case BranchSaved(var before, var after):
                    // Candidates and ballots have statements of their own, so a running election is read back.
                    _row = after with
                    {
                        Version = before.Version + 1,
                        ElectionId = after.Election?.Id,
                        Election = null,
                    };
                    _applicants = after.IsRunning ? _applicants : [];
                    break;
                case ApplicationMade made:
                    _applicants.Add(made.Member);
                    break;
                case ApplicationEnded ended:
                    _applicants.Remove(ended.Member);
                    break;
            }
        }
    }
}
