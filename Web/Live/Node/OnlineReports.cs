using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;

namespace Web.Live;

/// <summary>
/// Reports to each organisation's grain which of its members are connected to this web node. A member counts for every
/// organisation that they belong to and for all above those. A report is sent at most once a second after a change, and
/// every ten seconds in any case. It names only who came and went, unless a call has failed or the grain has lost
/// count; then the whole set is sent. Here <c>node</c> is an organisation's id, and <c>options.Node</c> is the web node's name.
/// </summary>
public sealed class OnlineReports(LiveOptions options, ILiveGrains grains, ILogger<OnlineReports> logger)
{
    /// <summary>Reports are sent in groups of this size, so that the calls share network packets.</summary>
    private const int MaxConcurrentReports = 64;

    private readonly Dictionary<string, Branch> _branches = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HashSet<string>> _organisationsByMember = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    public void Changed(LiveConnection connection, bool online)
    {
        lock (_gate)
        {
            SetOrganisations(connection.Member, online ? GetOrganisations(connection.Actor) : []);
        }
    }

    /// <summary>Updates a connected member's organisations after their rights were reloaded.</summary>
    public void Refreshed(Actor actor)
    {
        lock (_gate)
        {
            if (_organisationsByMember.ContainsKey(actor.Member))
            {
                SetOrganisations(actor.Member, GetOrganisations(actor));
            }
        }
    }

    private void SetOrganisations(string member, HashSet<string> current)
    {
        var before = _organisationsByMember.GetValueOrDefault(member) ?? [];
        foreach (var node in before.Where(node => !current.Contains(node)))
        {
            Changed(node, member, online: false);
        }

        foreach (var node in current.Where(node => !before.Contains(node)))
        {
            Changed(node, member, online: true);
        }

        if (current.Count == 0)
        {
            _organisationsByMember.Remove(member);
        }
        else
        {
            _organisationsByMember[member] = current;
        }
    }

    private static HashSet<string> GetOrganisations(Actor actor) =>
        [
            .. actor
                .Memberships.Select(static m => m.Path)
                .Prepend(actor.Path)
                .SelectMany(static path => path.Split('/', StringSplitOptions.RemoveEmptyEntries)),
        ];

    private void Changed(string node, string member, bool online)
    {
        var branch = CollectionsMarshal.GetValueRefOrAddDefault(_branches, node, out _) ??= new Branch();
        _ = online ? branch.Online.Add(member) : branch.Online.Remove(member);
        (branch.Moved ??= []).Add(member);
    }

    /// <summary>Reports the branches that changed, or all of them.</summary>
    public async Task Report(bool all)
    {
        KeyValuePair<string, Branch>[] due;
        lock (_gate)
        {
            due = [.. _branches.Where(it => all || it.Value.Moved is not null || !it.Value.IsKnown)];
        }

        foreach (var chunk in due.Chunk(MaxConcurrentReports))
        {
            await Task.WhenAll(chunk.Select(it => Report(it.Key, it.Value)));
        }
    }

    private async Task Report(string node, Branch branch)
    {
        try
        {
            var isGrainUpToDate = branch.IsKnown && await ReportChanges(node, branch);
            if (!isGrainUpToDate)
            {
                branch.IsKnown = false;
                await ReportAllMembers(node, branch);
            }

            branch.IsKnown = true;
            lock (_gate)
            {
                if (branch is { Online.Count: 0, Moved: null })
                {
                    _branches.Remove(node);
                }
            }
        }
        catch (Exception fault)
        {
            logger.Fault(fault, $"Reporting who is online in {node}", LogLevel.Warning);
            branch.IsKnown = false;
        }
    }

    private Task<bool> ReportChanges(string node, Branch branch)
    {
        lock (_gate)
        {
            var changedByIsOnline = (branch.Moved ?? []).ToLookup(branch.Online.Contains);
            branch.Moved = null;
            return grains
                .Branch(node)
                .ReportChanges(
                    options.Node,
                    [.. changedByIsOnline[true]],
                    [.. changedByIsOnline[false]],
                    branch.Online.Count
                );
        }
    }

    private Task ReportAllMembers(string node, Branch branch)
    {
        lock (_gate)
        {
            branch.Moved = null;
            return grains.Branch(node).Report(options.Node, [.. branch.Online]);
        }
    }

    private sealed class Branch
    {
        public HashSet<string> Online { get; } = new(StringComparer.Ordinal);

        /// <summary>Who has come or gone since the last report.</summary>
        public HashSet<string>? Moved { get; set; }

        /// <summary>Whether the grain is believed to hold the last report.</summary>
        public bool IsKnown { get; set; }
    }
}
