using Grains.Tests.Organisation;
using Grains.Tests.Support;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Registry;

/// <summary>
/// One organisation in the hands of chance: a seed chooses each step. What is there is kept in the order in which it
/// came, so that a seed chooses the same again although ids are new each time.
/// </summary>
internal sealed partial class WholeOrganisation
{
    private const int Committees = 3;
    private const int BranchesEach = 3;
    private const int PeopleEach = 4;
    private const int MaxNodes = 45;
    private const int MaxTries = 8;

    /// <summary>
    /// How often each has to happen in a thousand steps, at least; a short walk may lack what is rare.
    /// </summary>
    public static readonly IReadOnlyList<(string What, int Least)> Min =
    [
        ("found", 10),
        ("rename", 2),
        ("move", 10),
        ("merge", 4),
        ("dissolve", 1),
        ("sector", 4),
        ("begin", 15),
        ("advance", 40),
        ("accepted", 8),
        ("expired", 1),
        ("return", 1),
        ("withdraw", 1),
        ("card asked", 4),
        ("card given", 1),
        ("joined", 8),
        ("left", 2),
        ("developed", 6),
        ("census opened", 1),
        ("census answered", 15),
        ("census closed", 1),
        ("imported", 4),
        ("standing", 10),
        ("crash", 60),
        ("given up", 4),
        ("at once", 15),
    ];

    private static readonly NodeKind[] Kinds =
    [
        NodeKind.Committee,
        NodeKind.GeneralBranch,
        NodeKind.Branch,
        NodeKind.Branch,
        NodeKind.Branch,
        NodeKind.JointBranch,
        NodeKind.Group,
    ];

    private readonly GrainsOverStorage _hub;
    private readonly Random _random;
    private readonly TreeFixture _tree;
    private readonly Town _town;
    private readonly List<string> _nodes = [];
    private readonly List<string> _members = [];
    private readonly List<string> _cases = [];
    private readonly List<string> _cards = [];
    private readonly List<string> _virtuals = [];
    private string? _census;
    private int _names;

    private WholeOrganisation(GrainsOverStorage hub, int seed)
    {
        (_hub, _random, _tree, _town) = (hub, new Random(seed), new TreeFixture(hub), new Town(hub));
        Virtual = new VirtualWorld(hub);
    }

    /// <summary>How often what was done.</summary>
    public SortedDictionary<string, int> Done { get; } = new(StringComparer.Ordinal);

    private VirtualWorld Virtual { get; }

    /// <summary>People who came with an import after the beginning.</summary>
    public int Imported { get; private set; }

    /// <summary>Censuses that were opened, the one that runs last.</summary>
    public List<string> Censuses { get; } = [];

    public override string ToString() => string.Join(", ", Done.Select(static d => $"{d.Key} {d.Value}"));

    public static async Task<WholeOrganisation> SetAsync(GrainsOverStorage hub, int seed)
    {
        var it = new WholeOrganisation(hub, seed);
        await it._tree.SetAsync();
        it._nodes.Add(it._tree.Root.Id);
        for (var i = 0; i < Committees; i++)
        {
            var committee = await it._tree.FoundAsync(it._tree.Root.Id, $"党委{i}", NodeKind.Committee);
            it._nodes.Add(committee);
            for (var j = 0; j < BranchesEach; j++)
            {
                var branch = await it._tree.FoundAsync(committee, $"支部{i}{j}");
                it._nodes.Add(branch);
                for (var k = 0; k < PeopleEach; k++)
                {
                    var member = await it._tree.MemberAsync(branch);
                    it._members.Add(member);
                    if (k == 0)
                    {
                        await it.AppointAsync(member, branch);
                    }
                }
            }
        }

        return it;
    }

    /// <summary>
    /// One step, broken now and then; answers what it was. When it answers, nothing of it is under way.
    /// </summary>
    public async Task<string> StepAsync()
    {
        _hub.Clock.Advance(TimeSpan.FromMinutes(_random.Next(1, 400)));
        var broken = _random.Next(7) == 0;
        if (broken)
        {
            Count("crash");
            (_random.Next(2) == 0 ? (Action)_hub.Commits.BreakBefore : _hub.Commits.BreakAfter)();
        }

        var did = await (
            _random.Next(30) switch
            {
                < 7 => TreeAsync(),
                < 9 => BeginAsync(),
                < 14 => AdvanceAsync(),
                14 => LeaveCaseAsync(),
                15 => UnitAsync(),
                16 => LeapAsync(),
                17 or 18 => CardAsync(),
                19 or 20 => VirtualAsync(),
                21 or 22 => StandingAsync(),
                23 => PostAsync(),
                24 or 25 => DevelopAsync(),
                26 or 27 => CensusAsync(),
                28 => ImportAsync(),
                _ => AtOnceAsync(),
            }
        );
        if (broken)
        {
            // Where nothing was committed the break is still to come: it spends itself here.
            await _town.BackAsync();
        }

        await LookAsync();
        return broken ? $"{did} (broken)" : did;
    }

    /// <summary>
    /// Sends as a client does: again under the same id while the outcome is not known. Now and then it gives up instead:
    /// then what it sent is done or not, and never half.
    /// </summary>
    private async Task<bool> DoAsync(string what, Func<Task<Refusal?>> send)
    {
        for (var turn = 0; turn < MaxTries; turn++)
        {
            var refusal = await send();
            if (refusal is null)
            {
                Count(what);
                return true;
            }

            if (
                refusal != CommonRefusals.Uncertain
                && refusal != CommonRefusals.Unavailable
                && refusal != CommonRefusals.Overtaken
            )
            {
                Count("refused");
                return false;
            }

            await _town.BackAsync();
            if (_random.Next(4) == 0)
            {
                Count("given up");
                return false;
            }
        }

        throw new InvalidOperationException($"{what} was never answered.");
    }

    private async Task<string> TreeAsync()
    {
        var command = TreeCommand();
        await DoAsync(command.Verb, async () => (await _tree.SendAsync(command)).Refusal);
        return command.ToString();
    }

    private Asked TreeCommand()
    {
        var (id, name) = (TreeFixture.Request(), $"组织{++_names}");
        return _random.Next(_nodes.Count < MaxNodes ? 16 : 10) switch
        {
            0 => new Asked(Node(), new RenameNode(id, name)),
            1 or 2 or 3 or 4 => new Asked(Node(), new MoveNode(id, Node())),
            5 or 6 => new Asked(Node(), new MergeNode(id, Node())),
            7 => new Asked(Node(), new DissolveNode(id, _random.Next(2) == 0 ? "" : Node())),
            8 or 9 => new Asked(Node(), new SetSector(id, _random.Next(4) == 0 ? "" : Node())),
            _ => new Asked("", new FoundNode(id, Kinds[_random.Next(Kinds.Length)], name, Node())),
        };
    }

    /// <summary>All of these are under way together; which comes first the machine decides.</summary>
    private async Task<string> AtOnceAsync()
    {
        var (one, other, member, target) = (TreeCommand(), TreeCommand(), Member(), Node());
        var yes = await YesAsync();
        var actor = await _town.ActorAsync(member);
        var opened = Town.NewId();
        _cases.Add(opened);
        await Task.WhenAll(
            _tree.SendAsync(one),
            _tree.SendAsync(other),
            yes is { } it ? _town.Transfers.Do(it.By, it.Id, it.Command) : Task.CompletedTask,
            _town.Transfers.Begin(actor, new(_town.Request(), opened, target, "", TransferReason.Study, "", true)),
            yes is { } again ? _town.Transfers.Tick(again.Id) : Task.CompletedTask,
            CorrectAsync(member, Category.Full, Relation.Registered),
            _virtuals.Count == 0
                ? Task.CompletedTask
                : Virtual.Grain(_virtuals[^1]).Submit(actor, new JoinVirtual(VirtualWorld.Request(), 1))
        );
        Count("at once");
        return $"at once: {one}, {other} and others";
    }

    private async Task<string> StandingAsync()
    {
        var (member, category, relation) = (Member(), (Category)_random.Next(5), (Relation)_random.Next(5));
        if (_random.Next(3) > 0)
        {
            // Mostly members in good standing, so that most may do most.
            (category, relation) = (Category.Full, Relation.Registered);
        }

        if (await CorrectAsync(member, category, relation) == Commit.Done)
        {
            Count("standing");
        }

        await _town.BackAsync();
        return "standing";
    }

    private async Task<Commit> CorrectAsync(string member, Category category, Relation relation)
    {
        var standing = (await _tree.Store.Standing(member, default))!;
        return await _hub
            .Services.GetRequiredService<IJournal>()
            .AppendAsync(
                new RelationWrites
                {
                    Writes =
                    [
                        new StandingChange(
                            member,
                            standing.Version,
                            standing.Node,
                            category,
                            relation,
                            _hub.Clock.GetUtcNow(),
                            "correction",
                            "",
                            _tree.Officer.Member
                        ),
                    ],
                    Audit = [new AuditWrite(_hub.Clock.GetUtcNow(), _tree.Officer.Member, "test.correct", member, "")],
                }
            );
    }

    // What is there now; a client that gave up may have founded something it does not know of.
    private async Task LookAsync()
    {
        var there = await _hub.Database.QueryAsync<string>(
            "select id from node where dissolved_at is null and path like @Path",
            new { Path = $"/{_tree.Root.Id}/%" },
            default
        );
        var set = there.ToHashSet(StringComparer.Ordinal);
        _nodes.RemoveAll(node => !set.Remove(node));
        _nodes.AddRange(set);
    }

    private string Node() => _nodes[_random.Next(_nodes.Count)];

    private string Member() => _members[_random.Next(_members.Count)];

    private void Count(string what) => Done[what] = Done.GetValueOrDefault(what) + 1;
}
