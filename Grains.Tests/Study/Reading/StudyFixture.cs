using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Study;

/// <summary>
/// The centre with Beijing, Henan and a company; the company's branch in Beijing stands on both lines. Each node has a
/// secretary and a publicity officer.
/// </summary>
internal sealed class StudyFixture(GrainsOverStorage hub)
{
    private static int _requests;
    private readonly Dictionary<string, (Actor Writer, Actor Editor)> _officers = [];

    public Scene Scene { get; } = new(hub.Database);
    public StudyService Study { get; } = hub.Services.GetRequiredService<StudyService>();
    public Readership Readers { get; } = hub.Services.GetRequiredService<Readership>();
    public RosterNode Centre { get; private set; } = null!;
    public RosterNode Beijing { get; private set; } = null!;
    public RosterNode Henan { get; private set; } = null!;
    public RosterNode Company { get; private set; } = null!;
    public RosterNode Branch { get; private set; } = null!;

    /// <summary>Where the courier's relation is.</summary>
    public RosterNode Village { get; private set; } = null!;

    public async Task<StudyFixture> SetAsync()
    {
        Centre = await NodeAsync(null, "中央", NodeKind.Committee);
        Beijing = await NodeAsync(Centre, "北京", NodeKind.Committee);
        Henan = await NodeAsync(Centre, "河南", NodeKind.Committee);
        Company = await NodeAsync(Centre, "公司", NodeKind.Committee);
        Branch = await NodeAsync(Beijing, "配送党支部", NodeKind.Branch, Company.Id);
        Village = await NodeAsync(Henan, "村党支部", NodeKind.Branch);
        return this;
    }

    public Actor Writer(RosterNode node) => _officers[node.Id].Writer;

    public Actor Editor(RosterNode node) => _officers[node.Id].Editor;

    public async Task<Actor> MemberAsync(RosterNode node, Category category = Category.Full) =>
        await ActorAsync((await Scene.MemberAsync(node, category: category)).Id);

    public async Task<Actor> ActorAsync(string member) =>
        (await hub.Services.GetRequiredService<IOrganisationStore>().Actor(member, default))!;

    public static string Request() => $"r-study-{Interlocked.Increment(ref _requests)}";

    public static SaveItem Text(string title, StudyColumn column = StudyColumn.Basics, long revision = 0) =>
        new(
            revision,
            null,
            column,
            title,
            $"{title}，从支部大会通过之日算起。",
            null,
            null,
            null,
            false,
            false,
            null,
            null,
            null,
            null
        );

    /// <summary>The working text is stored; answers the item's id.</summary>
    public async Task<string> WriteAsync(RosterNode node, SaveItem text)
    {
        var id = Scene.Id("s-");
        Assert.Equal((null, 1), await Study.Save(Writer(node), id, text with { Node = node.Id }));
        return id;
    }

    /// <summary>One writes, another one releases; answers the item's id, and why it was not released.</summary>
    public async Task<(string Id, Refusal? Refusal)> TryPublishAsync(RosterNode node, SaveItem text)
    {
        var id = await WriteAsync(node, text);
        Assert.Null(await Study.Submit(Writer(node), id, new StepItem(Request(), 1)));
        return (id, await Study.Release(Editor(node), id, new StepItem(Request(), 1)));
    }

    public async Task<string> PublishAsync(RosterNode node, SaveItem text)
    {
        var (id, refusal) = await TryPublishAsync(node, text);
        Assert.Null(refusal);
        return id;
    }

    public Task<string> PublishAsync(RosterNode node, string title) => PublishAsync(node, Text(title));

    public async Task<string[]> TitlesAsync(Actor reader) =>
        [.. (await Readers.Week(reader, null)).Items.Select(static it => it.Title)];

    private async Task<RosterNode> NodeAsync(RosterNode? parent, string name, NodeKind kind, string? sector = null)
    {
        var id = Scene.Id("b-");
        var node = new RosterNode(id, parent?.Id, kind, name, (parent?.Path ?? "/") + id + "/") { Sector = sector };
        await Scene.WriteAsync(RosterPlan.Empty with { Nodes = [node] });
        _officers[id] = (await HolderAsync(node, Role.Publicity), await HolderAsync(node, Role.Secretary));
        return node;
    }

    private async Task<Actor> HolderAsync(RosterNode node, Role role)
    {
        var holder = await Scene.MemberAsync(node, $"{node.Name}{role}");
        await Scene.OfficeAsync(holder, node, role);
        return await ActorAsync(holder.Id);
    }
}
