using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;

namespace Web.Live;

/// <summary>
/// Reports to each organisation's grain which of its members are connected to this web node. A member is reported at
/// their home only, and the grains add the numbers up the tree. A report is sent at most once a second after a change, and
/// every few seconds in any case. It names only who came and went, unless a call has failed or the grain has lost
/// count; then the whole set is sent. Here a <c>Node</c> is an organisation's id, and <c>options.Node</c> is the web node's name.
/// </summary>
public sealed class OnlineReports(LiveOptions options, ILiveGrains grains, ILogger<OnlineReports> logger)
{
    /// <summary>Reports are sent in groups of this size, so that the calls share network packets.</summary>
    private const int MaxConcurrentReports = 64;

    private readonly Dictionary<Place, Branch> _branches = [];
    private readonly Dictionary<string, HashSet<Place>> _organisationsByMember = new(StringComparer.Ordinal);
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

    private void SetOrganisations(string member, HashSet<Place> current)
    {
        var before = _organisationsByMember.GetValueOrDefault(member) ?? [];
        foreach (var place in before.Where(place => !current.Contains(place)))
        {
            Changed(place, member, online: false);
        }

        foreach (var place in current.Where(place => !before.Contains(place)))
        {
            Changed(place, member, online: true);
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

    /// <summary>The member's home, and each organisation that they visit or that is above such a one, but not above their home.</summary>
    private static HashSet<Place> GetOrganisations(Actor actor)
    {
        var homes = NodePaths.Upwards(actor.Path);
        var visited = actor.Memberships.SelectMany(static it => NodePaths.Upwards(it.Path)).Except(homes);
        return
        [
            .. homes.Take(1).Select(static node => new Place(node, IsVisit: false)),
            .. visited.Select(static node => new Place(node, IsVisit: true)),
        ];
    }

    private void Changed(Place place, string member, bool online)
    {
        var branch = CollectionsMarshal.GetValueRefOrAddDefault(_branches, place, out _) ??= new Branch();
        _ = online ? branch.Online.Add(member) : branch.Online.Remove(member);
        (branch.Moved ??= []).Add(member);
    }

    /// <summary>Reports the branches that changed, or all of them.</summary>
    public async Task Report(bool all)
    {
        KeyValuePair<Place, Branch>[] due;
        lock (_gate)
        {
            due = [.. _branches.Where(it => all || it.Value.Moved is not null || !it.Value.IsKnown)];
        }

        foreach (var chunk in due.Chunk(MaxConcurrentReports))
        {
            await Task.WhenAll(chunk.Select(it => Report(it.Key, it.Value)));
        }
    }

    private async Task Report(Place place, Branch branch)
    {
        try
        {
            var isGrainUpToDate = branch.IsKnown && await ReportChanges(place, branch);
            if (!isGrainUpToDate)
            {
                branch.IsKnown = false;
                await ReportAllMembers(place, branch);
            }

            branch.IsKnown = true;
            lock (_gate)
            {
                if (branch is { Online.Count: 0, Moved: null })
                {
                    _branches.Remove(place);
                }
            }
        }
        catch (Exception fault)
        {
            logger.Fault(fault, $"Reporting who is online in {place.Node}", LogLevel.Warning);
            branch.IsKnown = false;
        }
    }

    private Task<bool> ReportChanges(Place place, Branch branch)
    {
        lock (_gate)
        {
            var changedByIsOnline = (branch.Moved ?? []).ToLookup(branch.Online.Contains);
            branch.Moved = null;
            return grains
                .Branch(place.Node)
                .ReportChanges(
                    options.Node,
                    [.. changedByIsOnline[true]],
                    [.. changedByIsOnline[false]],
                    branch.Online.Count,
                    place.IsVisit
                );
        }
    }

    private Task ReportAllMembers(Place place, Branch branch)
    {
        lock (_gate)
        {
            branch.Moved = null;
            return grains.Branch(place.Node).Report(options.Node, [.. branch.Online], place.IsVisit);
        }
    }

    private readonly record struct Place(string Node, bool IsVisit);

    private sealed class Branch
    {
        public HashSet<string> Online { get; } = new(StringComparer.Ordinal);

        /// <summary>Who has come or gone since the last report.</summary>
        public HashSet<string>? Moved { get; set; }

        /// <summary>Whether the grain is believed to hold the last report.</summary>
        public bool IsKnown { get; set; }
    }
}
