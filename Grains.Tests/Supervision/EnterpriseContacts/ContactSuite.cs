using Grains.Tests.Organisation;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Supervision;

public sealed class SqliteContactTests(SqliteGrains hub) : ContactSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresContactTests(PostgresGrains hub) : ContactSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>An enterprise with a branch of its own and a contact, below a committee with two officers.</summary>
public abstract partial class ContactSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly TreeFixture _tree = new(hub);
    private RosterNode _branch = null!;
    private Actor _secretary = null!,
        _head = null!,
        _stranger = null!;
    private string _enterprise = "",
        _link = "";

    private ContactService Contacts => Get<ContactService>();

    private Actor Committee => _tree.Officer;

    private DateOnly Today => Get<HubCalendar>().DateOf(hub.Clock.GetUtcNow());

    private static string Request => TreeFixture.Request();

    public async Task InitializeAsync()
    {
        await _tree.SetAsync();
        _branch = await _tree.Scene.NodeAsync(_tree.Root, "青桐党支部");
        _secretary = await PersonAsync(_branch, "林书记", Role.Secretary);
        _head = await PersonAsync(_tree.Root, "集团书记", Role.Secretary);
        _stranger = await PersonAsync(
            await _tree.Scene.NodeAsync(_tree.Root, "别的党支部"),
            "别处书记",
            Role.Secretary
        );
        _enterprise = await EnterpriseAsync(_branch, UnitCover.Own);
        _link = await LinkAsync(_enterprise);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_contacts_link_is_valid_for_at_most_a_year_and_only_keepers_of_the_files_give_it()
    {
        var other = await EnterpriseAsync(_branch, UnitCover.Own);
        var give = new GiveContactLink(Request, Ids.New(""), "周经理", Today.AddYears(1).AddDays(-1));
        Assert.Equal(CommonRefusals.NotFound, await Contacts.Give(_stranger, other, give));
        Assert.Equal(
            CommonRefusals.NotFound,
            await Contacts.Give(await PersonAsync(_branch, "指导员", Role.Instructor), other, give)
        );
        Assert.Equal(
            CommonRefusals.NotFound,
            await Contacts.Give(await PersonAsync(_branch, "宣传委员", Role.Publicity), other, give)
        );
        Assert.Equal(
            ContactRefusals.Year,
            await Contacts.Give(_secretary, other, give with { LastDay = Today.AddYears(1) })
        );
        Assert.Equal(
            ContactRefusals.Year,
            await Contacts.Give(_secretary, other, give with { LastDay = Today.AddDays(-1) })
        );
        Assert.Equal(
            CommonRefusals.Invalid,
            await Contacts.Give(_secretary, other, give with { Link = new string('A', 22) })
        );

        Assert.All(
            await Task.WhenAll(Contacts.Give(_secretary, other, give), Contacts.Give(_secretary, other, give)),
            Assert.Null
        );
        Assert.Equal(
            ContactRefusals.There,
            await Contacts.Give(Committee, other, give with { RequestId = Request, Link = Ids.New("") })
        );
        Assert.Equal("林书记", Assert.Single((await Contacts.GetAll(Committee, other))!).GivenBy);

        hub.Clock.Advance(TimeSpan.FromDays(363));
        Assert.Equal("周经理", (await Contacts.Holder(give.Link))!.Name);
        hub.Clock.Advance(TimeSpan.FromDays(3));
        Assert.Null(await Contacts.Holder(give.Link));
        Assert.NotNull(await Contacts.Holder(await LinkAsync(other)));
    }

    [Fact]
    public async Task A_link_ends_with_its_revocation_or_its_enterprise()
    {
        await RevokeLinkAsync();
        Assert.Null(await Contacts.Holder(_link));
        Assert.Equal(ContactRefusals.LinkInvalid, await FileAsync());

        var next = await LinkAsync(_enterprise);
        Assert.Null((await _tree.DoAsync(new Asked(_enterprise, new EndEnterprise(Request, null, null)))).Refusal);
        Assert.Null(await Contacts.Holder(next));
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private async Task<WorkItem[]> DeskAsync<T>(Actor officer)
        where T : IWorklistSource => [.. await Get<T>().GetWorkItems(officer, hub.Clock.Now(), default)];

    private async Task<EnterpriseContact> ContactAsync(string? link = null) => (await Contacts.Holder(link ?? _link))!;

    private async Task<ContactNews[]> NewsAsync(Actor member) =>
        [
            .. (await Get<ContactNotices>().GetAll(member.Member, DateTimeOffset.UnixEpoch, default)).Select(
                static it => it.News
            ),
        ];

    private async Task RevokeLinkAsync() =>
        Assert.Null(
            await Contacts.Revoke(Committee, _enterprise, new RevokeContactLink(Request, (await ContactAsync()).Id))
        );

    private async Task<Actor> PersonAsync(RosterNode node, string name, Role? role = null)
    {
        var member = await _tree.MemberAsync(node.Id, name);
        if (role is not null)
        {
            await hub.Database.Execute(
                $"insert into office (member, node, role, since) values ({member}, {node.Id}, {role}, 0)"
            );
        }

        return (await _tree.Store.Actor(member, default))!;
    }

    private async Task<string> EnterpriseAsync(RosterNode node, UnitCover cover)
    {
        var id = Scene.Id("e-");
        await _tree.Scene.WriteAsync(
            RosterPlan.Empty with
            {
                Enterprises = [new RosterEnterprise(id, "青桐数据", "", "", 137, node.Id, cover, [])],
            }
        );
        return id;
    }

    private async Task<string> LinkAsync(string enterprise, string name = "周经理")
    {
        var link = Ids.New("");
        Assert.Null(
            await Contacts.Give(Committee, enterprise, new GiveContactLink(Request, link, name, Today.AddDays(300)))
        );
        return link;
    }
}
