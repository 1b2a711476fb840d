using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Notifications;

public sealed class SqliteLinkTests(SqliteGrains hub) : LinkSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresLinkTests(PostgresGrains hub) : LinkSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Whom a company's sign-in lets in without a password.</summary>
public abstract partial class LinkSuite(GrainsOverStorage hub)
{
    private readonly Scene _scene = new(hub.Database);

    private Identities Links => hub.Services.GetRequiredService<Identities>();

    [Fact]
    public async Task After_a_new_password_or_code_no_messenger_lets_anybody_in_until_its_owner_has_signed_in_once_more()
    {
        var accounts = hub.Services.GetRequiredService<AccountService>();
        var member = await MemberAsync();
        var record = new AuditWrite(Scene.Noon, "m-officer", AccountActions.Code, member, "");
        await accounts.Reset(member, "old", record, Scene.None);

        await Links.Link(member, Provider.WeCom, $"own-{member}");
        await Links.Link(member, Provider.WeCom, $"thief-{member}");
        Assert.Equal((member, null), (await OwnerAsync("own"), await OwnerAsync("thief")));

        await accounts.Change(member, "old", "new", "", Scene.None);
        Assert.Null(await OwnerAsync("own"));
        await Links.Link(member, Provider.WeCom, $"own-{member}");
        Assert.Equal(member, await OwnerAsync("own"));
        await accounts.Reset(member, "code", record, Scene.None);
        Assert.Null(await OwnerAsync("own"));

        Task<string?> OwnerAsync(string whose) => WhoAsync(new OutsidePerson($"{whose}-{member}"), Provider.WeCom);
    }

    [Fact]
    public async Task The_first_link_is_made_by_a_staff_number_or_a_verified_phone_that_only_one_person_has()
    {
        var (first, second) = (await MemberAsync("L1", "13600000001"), await MemberAsync(null, "13600000002"));
        await MemberAsync("L2", "13600000003");
        await MemberAsync("L2", "13600000003");
        await MemberAsync("L3", "13600000004");

        Assert.Equal(first, await WhoAsync(new OutsidePerson("idp first", "l1")));
        Assert.Equal(second, await WhoAsync(new OutsidePerson("idp second", "L9", "+86 136 0000 0002")));
        Assert.Null(await WhoAsync(new OutsidePerson("idp shared", "L2", "13600000003")));
        Assert.Null(await WhoAsync(new OutsidePerson("idp new-owner-of-the-phone", "L8", "13600000004")));
        // Once made, the link counts and not the 工号.
        Assert.Null(await WhoAsync(new OutsidePerson("idp successor", "L1")));
        Assert.Equal(first, await WhoAsync(new OutsidePerson("idp first")));
        Assert.Equal(first, await WhoAsync(new OutsidePerson("new-idp first", "L1")));
    }

    [Fact]
    public async Task A_link_that_the_member_took_away_comes_back_only_with_the_password()
    {
        var (member, person) = (await MemberAsync("U1"), new OutsidePerson("idp unlinked", "U1"));
        await WhoAsync(person);

        await Links.Unlink(member, Provider.Oidc, "");

        Assert.Null(await WhoAsync(person));
        await Links.Link(member, Provider.Oidc, person.Subject);
        Assert.Equal(member, await WhoAsync(person));
    }

    [Fact]
    public async Task A_staff_number_from_an_officer_never_leads_upwards_and_locks_the_dues_as_a_code_does()
    {
        var branch = await _scene.NodeAsync(await _scene.NodeAsync(kind: NodeKind.Committee));
        var (keeper, plain, rising) = (
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch)
        );
        await _scene.OfficeAsync(keeper, branch, Role.Organisation);
        var actor = (await hub.Services.GetRequiredService<IOrganisationStore>().Actor(keeper.Id, Scene.None))!;
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(AccountRefusals.StaffNumberShape, await SetAsync(plain, "张三"));
        Assert.Equal(AccountRefusals.StaffNumberIdentityCard, await SetAsync(plain, "11010519491231002x"));
        Assert.Null(await SetAsync(plain, "O1"));
        Assert.Null(await SetAsync(rising, "O2"));

        await hub.Database.Execute(
            $"insert into office (member, node, role, since) values ({rising.Id}, {branch.Id}, 'Secretary', {hub.Clock.GetUtcNow().AddMilliseconds(1)})"
        );
        hub.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(AccountRefusals.StaffNumberAbove, await SetAsync(rising, "O3"));
        Assert.Equal(AccountRefusals.StaffNumberAbove, await SetAsync(keeper, "O3"));
        Assert.Null(await WhoAsync(new OutsidePerson("idp rising", "O2")));
        Assert.Equal(plain.Id, await WhoAsync(new OutsidePerson("idp plain", "O1")));
        Assert.True(await IdentityLock.IsOn(hub.Database, plain.Id));

        Task<Refusal?> SetAsync(RosterMember member, string staffNumber) =>
            Links.Set(actor, member.Id, new SetStaffNumber(Scene.Id("r-"), staffNumber));
    }

    [Fact]
    public async Task What_a_branchs_officer_entered_lets_nobody_in_once_the_member_holds_an_office_above()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var branch = await _scene.NodeAsync(root);
        var (secretary, keeper) = (await _scene.MemberAsync(branch), await _scene.MemberAsync(branch));
        RosterMember[] rising =
        [
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch),
        ];
        await _scene.OfficeAsync(secretary, root, Role.Secretary);
        await _scene.OfficeAsync(keeper, branch, Role.Organisation);
        var (accounts, corrections) = (
            hub.Services.GetRequiredService<AccountService>(),
            hub.Services.GetRequiredService<CorrectionService>()
        );
        OutsidePerson[] people =
        [
            new("idp early", "P1"),
            new("idp by-phone", null, "13600000011"),
            new("idp late", null, "13600000012"),
            new("idp honest", "P2"),
        ];
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await Links.Set(await ActorAsync(keeper), rising[0].Id, new SetStaffNumber(Scene.Id("r-"), "P1")));
        Assert.Null(
            await Links.Set(await ActorAsync(secretary), rising[3].Id, new SetStaffNumber(Scene.Id("r-"), "P2"))
        );
        Assert.Null(await CorrectPhoneAsync(rising[1], people[1].Phone));
        Assert.Null(await CorrectPhoneAsync(rising[2], people[2].Phone));
        Assert.Equal(
            (rising[0].Id, rising[1].Id, rising[3].Id),
            (await WhoAsync(people[0]), await WhoAsync(people[1]), await WhoAsync(people[3]))
        );
        var (hash, now) = (await accounts.Vouched(rising[0].Id, Scene.None), hub.Clock.GetUtcNow());
        await accounts.Open(
            rising[0].Id,
            new NewSession(Scene.Id("s-"), "", now, now.AddDays(7)) { Provider = Provider.Oidc },
            hash,
            hash,
            Scene.None
        );
        hub.Clock.Advance(TimeSpan.FromMinutes(1));

        foreach (var (member, role) in rising.Zip([Role.Deputy, Role.Organisation, Role.Publicity, Role.Discipline]))
        {
            Assert.Null(
                await hub
                    .Services.GetRequiredService<OfficeService>()
                    .Appoint(await ActorAsync(secretary), root.Id, new(Scene.Id("r-"), member.Id, role, 3, "届中调整"))
            );
        }

        Assert.Equal(
            (null, null, null, rising[3].Id),
            (await WhoAsync(people[0]), await WhoAsync(people[1]), await WhoAsync(people[2]), await WhoAsync(people[3]))
        );
        Assert.Empty(await accounts.SessionsOf(rising[0].Id, now));
        await Links.Link(rising[0].Id, Provider.Oidc, people[0].Subject);
        Assert.Equal(rising[0].Id, await WhoAsync(people[0]));
        // Nor can the branch switch off that officer's sign-in by giving the same phone to a second member.
        Assert.Equal(
            CorrectionRefusals.Phone,
            await CorrectPhoneAsync(await _scene.MemberAsync(branch), people[1].Phone)
        );

        async Task<Actor> ActorAsync(RosterMember member) =>
            (await hub.Services.GetRequiredService<IOrganisationStore>().Actor(member.Id, Scene.None))!;

        async Task<Refusal?> CorrectPhoneAsync(RosterMember member, string? phone)
        {
            var filed = await corrections.File(
                member.Id,
                new(Scene.Id("r-"), CorrectionField.Phone, phone, "换了号码", null)
            );
            return (
                await corrections.Decide(
                    await ActorAsync(keeper),
                    filed.Result,
                    new(Scene.Id("r-"), Apply: true, "", null)
                )
            ).Refusal;
        }
    }

    [Fact]
    public async Task Officers_who_are_responsible_for_over_1000_members_need_a_second_factor_after_14_days()
    {
        var committee = await _scene.NodeAsync(kind: NodeKind.Committee);
        var branch = await _scene.NodeAsync(committee);
        RosterMember[] people = [.. Enumerable.Range(0, 1_000).Select(_ => Scene.Person(branch.Id))];
        await _scene.WriteAsync(
            new RosterPlan(
                [],
                people,
                [new(people[0].Id, Role.Secretary, committee.Id), new(people[1].Id, Role.Secretary, branch.Id)]
            )
        );
        await _scene.MemberAsync(committee);
        var (duty, factors, before) = (
            hub.Services.GetRequiredService<FactorDuty>(),
            hub.Services.GetRequiredService<SecondFactors>(),
            hub.Clock.GetUtcNow().AddSeconds(-1)
        );

        await duty.Sweep();
        var after = hub.Clock.GetUtcNow();
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await duty.Sweep();

        Assert.InRange((await factors.Get(people[0].Id)).DueAt!.Value, before.AddDays(14), after.AddDays(14));
        Assert.Null((await factors.Get(people[1].Id)).DueAt);
        await hub.Database.Execute($"update office set ended_at = {after} where member = {people[0].Id}");
        await duty.Sweep();
        Assert.Null((await factors.Get(people[0].Id)).DueAt);
    }

    private async Task<string> MemberAsync(string? staffNumber = null, string? phone = null)
    {
        var member = Scene.Person((await _scene.NodeAsync()).Id) with { StaffNumber = staffNumber, Phone = phone };
        await _scene.WriteAsync(new RosterPlan([], [member], []));
        return member.Id;
    }

    private async Task<string?> WhoAsync(OutsidePerson person, Provider provider = Provider.Oidc) =>
        (await Links.Owner(provider, person, Scene.None))?.Member;
}
