using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class SqliteOfficeTests(SqliteGrains hub) : OfficeSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresOfficeTests(PostgresGrains hub) : OfficeSuite(hub), IClassFixture<PostgresGrains>;

public abstract class OfficeSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;

    public async Task InitializeAsync() => _people = await People.SetAsync(hub.Database, hub.Clock);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_organisation_above_appoints_for_a_term_that_ends_by_itself()
    {
        Assert.Null(await AppointAsync(_people.Above, _people.Member.Member, Role.Secretary));
        var holder = await _people.ActorAsync(_people.Member.Member);
        var office = Assert.Single(holder.Offices);
        Assert.Equal((Role.Secretary, hub.Clock.GetUtcNow().AddYears(3).Date), (office.Role, office.Until!.Value.Date));
        Assert.Null(Rights.AuthorizeOfficer(holder, _people.Branch.Path));

        hub.Clock.Advance(TimeSpan.FromDays(365 * 3 + 2));
        var later = await _people.ActorAsync(_people.Member.Member);
        Assert.Same(RightRefusals.OfficerOnly, Rights.AuthorizeOfficer(later, _people.Branch.Path));
        Assert.Null(await AppointAsync(_people.Above, (await _people.PersonAsync()).Member, Role.Secretary));
    }

    [Fact]
    public async Task Of_many_who_appoint_a_secretary_at_once_one_succeeds()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => _people.PersonAsync()));
        var answers = await Task.WhenAll(people.Select(p => AppointAsync(_people.Above, p.Member, Role.Secretary)));
        Assert.Single(answers, static refusal => refusal is null);
        Assert.Equal(1, await SecretariesAsync());
    }

    [Fact]
    public async Task The_database_itself_holds_no_second_secretary()
    {
        var (runner, now) = (hub.Services.GetRequiredService<CommandRunner>(), hub.Clock.GetUtcNow());
        var people = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => _people.PersonAsync()));
        var outcomes = await Task.WhenAll(
            people.Select(p =>
                runner.Run(
                    new Changes().Must(
                        $"""
                        insert into office (member, node, role, since, until, appointed_by)
                        values ({p.Member}, {_people.Branch.Id}, {Role.Secretary}, {now}, {now.AddYears(3)},
                            {_people.Above.Member})
                        """
                    )
                )
            )
        );
        Assert.Single(outcomes, static refusal => refusal is null);
        Assert.Equal(1, await SecretariesAsync());
    }

    [Fact]
    public async Task A_command_that_is_sent_again_does_nothing_and_answers_the_same()
    {
        var command = new Appoint(People.Request(), _people.Member.Member, Role.Deputy, 3, "届中调整");
        Assert.Null(await Desk.Appoint(_people.Above, _people.Branch.Id, command));
        Assert.Null(await Desk.Appoint(_people.Above, _people.Branch.Id, command));
        Assert.Equal(
            CommonRefusals.Conflict.Rule,
            (await Desk.Appoint(_people.Above, _people.Branch.Id, command with { Role = Role.Publicity }))?.Rule
        );
        Assert.Single((await _people.ActorAsync(_people.Member.Member)).Offices);
    }

    [Fact]
    public async Task A_process_that_dies_around_the_commit_leaves_one_post_or_none_and_a_retry_is_safe()
    {
        var lost = new Appoint(People.Request(), _people.Member.Member, Role.Deputy, 3, "届中调整");
        hub.Commits.BreakBefore();
        Assert.NotNull(await Desk.Appoint(_people.Above, _people.Branch.Id, lost));
        await hub.UpAsync();
        Assert.Null(await Desk.Appoint(_people.Above, _people.Branch.Id, lost));
        var unsure = new Appoint(People.Request(), (await _people.PersonAsync()).Member, Role.Publicity, 3, "届中调整");
        hub.Commits.BreakAfter();
        Assert.Equal(
            CommonRefusals.Uncertain.Rule,
            (await Desk.Appoint(_people.Above, _people.Branch.Id, unsure))?.Rule
        );
        await hub.UpAsync();
        Assert.Null(await Desk.Appoint(_people.Above, _people.Branch.Id, unsure));
        Assert.Equal(
            2,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from office where node = @Id and role in ('Deputy', 'Publicity')",
                new { _people.Branch.Id }
            )
        );
    }

    [Fact]
    public async Task Who_may_not_appoint_or_hold_is_refused_with_the_rule()
    {
        Assert.Equal(
            "right.superior-only",
            (await AppointAsync(_people.Officer, _people.Member.Member, Role.Deputy))?.Rule
        );
        Assert.Equal(
            "right.personnel-only",
            (await AppointAsync(_people.Member, _people.Officer.Member, Role.Instructor))?.Rule
        );
        Assert.Null(await AppointAsync(_people.Officer, _people.Member.Member, Role.Instructor));
        Assert.Equal(
            "right.relation-elsewhere",
            (
                await AppointAsync(
                    _people.Above,
                    (await _people.PersonAsync(relation: Relation.Pocket)).Member,
                    Role.Deputy
                )
            )?.Rule
        );
        Assert.Equal(
            "right.probationary",
            (
                await AppointAsync(
                    _people.Above,
                    (await _people.PersonAsync(Category.Probationary)).Member,
                    Role.Deputy
                )
            )?.Rule
        );
        var outsider = await _people.PersonAsync(node: await _people.Scene.NodeAsync());
        Assert.Equal("office.place", (await AppointAsync(_people.Above, outsider.Member, Role.Deputy))?.Rule);
        Assert.Equal(
            "office.term",
            (await AppointAsync(_people.Above, _people.Member.Member, Role.Deputy, years: 6))?.Rule
        );
        Assert.Equal("office.role", (await AppointAsync(_people.Above, _people.Member.Member, Role.GroupLeader))?.Rule);
        var self = new Appoint(People.Request(), _people.Above.Member, Role.Instructor, 3);
        Assert.Equal("office.self", (await Desk.Appoint(_people.Above, _people.Branch.Id, self))?.Rule);
        var stranger = await _people.PersonAsync(node: await _people.Scene.NodeAsync());
        Assert.Equal("request.not-found", (await AppointAsync(stranger, _people.Member.Member, Role.Deputy))?.Rule);
    }

    [Fact]
    public async Task S18_a_branch_gives_no_post_to_somebody_whom_only_it_has_brought_in()
    {
        var guest = (await _people.PersonAsync(Category.Guest, Relation.TemporaryLetter)).Member;
        Assert.Equal("right.superior-only", (await AppointAsync(_people.Officer, guest, Role.Operations))?.Rule);
        Assert.Null(await AppointAsync(_people.Above, guest, Role.Operations));
        Assert.Equal("office.finance", (await AppointAsync(_people.Above, guest, Role.Finance))?.Rule);

        var invented = (await _people.PersonAsync(Category.Full, Relation.Pocket)).Member;
        Assert.Equal("office.confirmed", (await AppointAsync(_people.Officer, invented, Role.Instructor))?.Rule);
    }

    [Fact]
    public async Task An_elected_post_is_appointed_only_from_above_and_with_a_reason()
    {
        // A branch has no 纪委.
        Assert.Equal(
            OfficeRefusals.Role,
            await AppointAsync(_people.Above, _people.Member.Member, Role.DisciplineSecretary)
        );
        foreach (
            var role in Rights
                .CommitteeRoles.Except([Role.DisciplineSecretary])
                .Concat([Role.Operations, Role.Finance, Role.Publicist])
        )
        {
            Assert.Equal(RightRefusals.SuperiorOnly, await AppointAsync(_people.Officer, _people.Member.Member, role));
            Assert.Equal(
                OfficeRefusals.Elected,
                await Desk.Appoint(
                    _people.Above,
                    _people.Branch.Id,
                    new Appoint(People.Request(), _people.Member.Member, role, 3, " ")
                )
            );
        }

        Assert.Null(
            await Desk.Appoint(
                _people.Above,
                _people.Root.Id,
                new Appoint(People.Request(), _people.Member.Member, Role.Finance, 3)
            )
        );
        Assert.Null(await AppointAsync(_people.Above, _people.Member.Member, Role.Deputy));
        Assert.Equal(
            [(false, "届中调整"), (false, null)],
            (await Desk.Running(_people.Branch.Id, hub.Clock.GetUtcNow())).Select(static it => (it.Elected, it.Reason))
        );
    }

    [Fact]
    public async Task A_post_to_which_somebody_was_sent_outlasts_a_change_of_their_home()
    {
        var home = await _people.Scene.NodeAsync(_people.Root, "第二支部");
        var sent = (await _people.PersonAsync(node: home)).Member;
        Assert.Null(await AppointAsync(_people.Above, sent, Role.Secretary));
        Assert.Null(
            await Desk.Appoint(_people.Above, home.Id, new(People.Request(), sent, Role.Secretary, 3, "届中调整"))
        );
        Assert.Equal([_people.Branch.Id], await PostsAfterAsync(home.Id, _people.Root.Id));
        Assert.Empty(await PostsAfterAsync(_people.Root.Id, "x-outside"));

        async Task<IEnumerable<string>> PostsAfterAsync(string from, string to)
        {
            var leave = OfficeService.Leave(sent, from, to, hub.Clock.GetUtcNow());
            Assert.Null(await hub.Services.GetRequiredService<CommandRunner>().Run(new Changes().Write(leave)));
            return (await _people.ActorAsync(sent)).Offices.Select(static it => it.Node);
        }
    }

    [Fact]
    public async Task A_lone_branch_is_asked_for_a_reason_without_mention_of_a_superior()
    {
        var branch = await _people.Scene.NodeAsync();
        var (secretary, member) = (await _people.Scene.MemberAsync(branch), await _people.Scene.MemberAsync(branch));
        await _people.Scene.OfficeAsync(secretary, branch, Role.Secretary);
        var refusal = await Desk.Appoint(
            await _people.ActorAsync(secretary.Id),
            branch.Id,
            new(People.Request(), member.Id, Role.Finance, 3)
        );
        Assert.Equal("这个职务应由选举产生。直接任命须写明理由。", refusal?.Zh);
    }

    [Fact]
    public async Task A_post_ends_by_resignation_or_by_dismissal_with_a_reason()
    {
        Assert.Null(await AppointAsync(_people.Above, _people.Member.Member, Role.Deputy));
        Assert.Equal("office.reason", (await EndAsync(_people.Above, _people.Member.Member, Role.Deputy, ""))?.Rule);
        Assert.Equal(
            "right.superior-only",
            (await EndAsync(_people.Officer, _people.Member.Member, Role.Deputy, "换届"))?.Rule
        );
        Assert.Null(await EndAsync(_people.Above, _people.Member.Member, Role.Deputy, "换届"));
        Assert.Equal("office.ended", (await EndAsync(_people.Above, _people.Member.Member, Role.Deputy, "换届"))?.Rule);
        Assert.Empty((await _people.ActorAsync(_people.Member.Member)).Offices);

        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await AppointAsync(_people.Above, _people.Member.Member, Role.Deputy));
        Assert.Null(await EndAsync(_people.Member, _people.Member.Member, Role.Deputy, ""));
        Assert.Equal(
            "resigned",
            await _people.Scene.ScalarAsync<string>(
                "select ended_why from office where member = @Member order by since desc limit 1",
                new { _people.Member.Member }
            )
        );
        Assert.Equal(
            4,
            await _people.Scene.ScalarAsync<long>(
                "select count(*) from audit where subject = @Member and action like 'office.%'",
                new { _people.Member.Member }
            )
        );
    }

    private OfficeService Desk => hub.Services.GetRequiredService<OfficeService>();

    private async Task<Refusal?> AppointAsync(Actor actor, string member, Role role, int years = 3) =>
        await Desk.Appoint(actor, _people.Branch.Id, new Appoint(People.Request(), member, role, years, "届中调整"));

    private async Task<Refusal?> EndAsync(Actor actor, string member, Role role, string reason) =>
        await Desk.End(actor, _people.Branch.Id, new EndOffice(People.Request(), member, role, reason));

    private Task<long> SecretariesAsync() =>
        _people.Scene.ScalarAsync<long>(
            "select count(*) from office where node = @Id and role = 'Secretary' and ended_at is null",
            new { _people.Branch.Id }
        );
}
