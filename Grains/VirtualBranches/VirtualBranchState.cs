namespace Grains.VirtualBranches;

/// <summary>
/// The values that reveal whether a virtual branch has changed: its version, and the three that a change of offices or
/// of the organisation tree can alter without raising the version.
/// </summary>
[method: ExplicitConstructor]
internal sealed record VirtualStamp(long Version, string Name, string? CountyPath, string? Secretary)
{
    public static VirtualStamp? From(VirtualBranchRow? row) =>
        row is null ? null : new(row.Version, row.Name, row.CountyPath, row.Secretary);
}

/// <summary>
/// The <see cref="VirtualBranchGrain"/>'s cache of its branch's settings, applicants and election. Each use compares a
/// <see cref="VirtualStamp"/> with the database. So code that changes the branch elsewhere need not notify the grain,
/// and a commit with an unknown outcome is detected too. The secret tally is never cached: it stays encrypted (ADR 9).
/// </summary>
internal sealed class VirtualBranchState(string node, VirtualQueries queries)
{
    private VirtualBranchRow? _row;
    private HashSet<string> _applicants = [];

    /// <summary>The members who have applied to join, as of the last call of <see cref="Current"/>.</summary>
    public IReadOnlySet<string> Applicants => _applicants;

    /// <summary>Returns the branch, reloading it if it has changed. Returns null if it was never founded.</summary>
    public async Task<VirtualBranchRow?> Current()
    {
        if (await queries.Stamp(node) != VirtualStamp.From(_row))
        {
            // Read the row first. A change between the two reads then leaves an outdated version, against which no
            // commit succeeds.
            var row = await queries.Row(node);
            _applicants = [.. await queries.Applicants(node)];
            _row = row;
        }
        else if (_row is { ElectionId: { } election, Election: null })
        {
            // Apply has left the election out, so that it is read again here.
            _row = _row with { Election = await queries.Election(election) };
        }

        return _row;
    }

    /// <summary>Updates the cache with committed writes, which must have been computed from this cached row.</summary>
    public void Apply(IEnumerable<RelationWrite> writes)
    {
        foreach (var write in writes)
        {
            switch (write)
            {
                case BranchSaved(var before, var after):
                    // Candidates and ballots are written by separate statements, so a running election is read again at
                    // the next use.
                    _row = after with
                    {
                        Version = before.Version + 1,
                        ElectionId = after.Election?.Id,
                        Election = null,
                    };
                    // A branch that is closed or dissolved has no applicants.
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
