using Grains.Gatherings;
using Grains.Members;
using Grains.Tests.Support;
using Modules.Dues;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Organisation.RosterRoom;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

/// <summary>Wrong records, duplicates and wrong files.</summary>
public abstract partial class RosterChangeSuite
{
    [Fact]
    public async Task A_wrong_record_leaves_past_meetings_and_frees_its_phone_and_number_for_the_right_one()
    {
        var person = _room.NewPerson("误录");
        await _room.ImportAsync(RosterPlan.Empty with { Members = [person] });
        var (wrong, member) = (await Dues.ActorAsync(person.Id), await _room.MemberAsync());
        var meeting = await _room.MeetAsync(member);
        var before = await _room.TurnoutAsync(meeting);

        Assert.Equal(Waits, Outcome(await _room.RemoveAsync(Secretary, wrong)));
        Assert.Null(await _room.DecideAsync(Above, wrong));

        Assert.Equal((before.Expected - 1, before.Present), await _room.TurnoutAsync(meeting));
        await _room.ImportAsync(RosterPlan.Empty with { Members = [person with { Id = Scene.Id("m-") }] });
        Assert.NotEqual(person.Id, (await Dues.Get<AccountService>().FindByPhone(person.Phone!, default))!.Member);
        Assert.Equal(RosterChangeRefusals.NumberTaken, await _room.UndoAsync(Above, wrong));
    }

    [Fact]
    public async Task A_merge_counts_attendance_once_and_loses_no_receipt_or_point_but_hands_over_no_base()
    {
        var duplicate = await _room.MemberAsync(name: "何永君");
        var alone = await _room.MeetAsync(duplicate);
        var kept = await _room.MemberAsync(null, name: "何永军");
        await _room.SignInAsync(kept);
        var (twice, once) = (await _room.MeetAsync(duplicate, kept), await _room.MeetAsync(duplicate));
        var now = hub.Clock.GetUtcNow();
        await hub
            .Grains.GetGrain<IMemberGrain>(kept.Member)
            .Award([new(kept.Member, PointRules.FlashAttended, twice.Id, now)]);
        await hub
            .Grains.GetGrain<IMemberGrain>(duplicate.Member)
            .Award([
                new(duplicate.Member, PointRules.FlashAttended, twice.Id, now),
                new(duplicate.Member, PointRules.FlashAttended, once.Id, now),
            ]);
        await Dues.CashAsync(duplicate);
        var (first, second) = (await _room.TurnoutAsync(alone), await _room.TurnoutAsync(twice));

        Assert.Equal(AtOnce, Outcome(await _room.MergeAsync(Above, duplicate, kept)));
        await _room.BillAsync();

        Assert.Equal(first, await _room.TurnoutAsync(alone));
        Assert.Equal((second.Expected - 1, second.Present - 1), await _room.TurnoutAsync(twice));
        Assert.Equal(
            [Presence.Present, Presence.Present, Presence.Present],
            (await Dues.Get<AttendanceQueries>().GetOwnHistory(kept.Member)).Select(static it => it.Presence)
        );
        Assert.Equal(1 + 5 + 5, await _room.PointsAsync(kept));
        Assert.Equal(5_000, Assert.Single((await Dues.Dues.Own(kept)).Receipts).Fen);
        Assert.Equal(DuesState.Paid, (await Dues.MonthAsync(kept)).State);
        Assert.Equal(0, await hub.Database.First<int>($"select count(*) from dues_base where member = {kept.Member}"));

        await hub.Grains.GetGrain<IMemberGrain>(kept.Member).Award([new(kept.Member, PointRules.Quiz, "quiz/1", now)]);
        Assert.Equal(12, await _room.PointsAsync(kept));
    }

    [Fact]
    public async Task Once_a_record_is_30_days_old_one_officer_above_admits_nobody_by_an_edit()
    {
        RosterMember[] people =
        [
            _room.NewPerson("甲") with
            {
                Category = Category.Activist,
            },
            _room.NewPerson("乙") with
            {
                Category = Category.Activist,
            },
        ];
        await _room.ImportAsync(RosterPlan.Empty with { Members = people });
        var (typo, activist) = (await Dues.ActorAsync(people[0].Id), await Dues.ActorAsync(people[1].Id));
        Assert.Equal(AtOnce, Outcome(await _room.EditAsync(Above, typo.Member, Edit(category: Category.Full))));
        hub.Clock.Advance(TimeSpan.FromDays(31));

        Assert.Equal(Waits, Outcome(await _room.EditAsync(Above, activist.Member, Edit(category: Category.Full))));

        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(Above, activist));
        Assert.Equal(Category.Activist, (await Dues.ActorAsync(activist.Member)).Category);
        Assert.Null(await _room.DecideAsync(Secretary, activist));
        Assert.Equal(Category.Full, (await Dues.ActorAsync(activist.Member)).Category);
    }

    [Fact]
    public async Task A_month_that_both_records_have_paid_becomes_a_credit()
    {
        var (duplicate, kept) = (await _room.MemberAsync(), await _room.MemberAsync());
        await Dues.CashAsync(duplicate);
        await Dues.CashAsync(kept);

        Outcome(await _room.MergeAsync(Above, duplicate, kept));
        await Dues.OnAsync("2026-07-10");

        Assert.Equal(DuesState.Paid, (await Dues.MonthAsync(kept, 7)).State);
        Assert.Equal(DuesRefusals.MergeBooked, await _room.UndoAsync(Above, duplicate));
    }

    [Fact]
    public async Task Two_accounts_in_use_are_merged_only_with_the_consent_of_both()
    {
        var (duplicate, kept) = (await _room.MemberAsync(), await _room.MemberAsync());
        await _room.SignInAsync(duplicate);
        Assert.Equal(RosterChangeRefusals.KeepUsed, (await _room.MergeAsync(Above, duplicate, kept)).Refusal);
        await _room.SignInAsync(kept);

        Assert.Equal(Waits, Outcome(await _room.MergeAsync(Secretary, duplicate, kept)));
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(Above, duplicate));
        Assert.Null(await _room.DecideAsync(kept, duplicate));
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(kept, duplicate));
        Assert.Equal(_room.Branch.Id, (await _room.ProfileAsync(duplicate)).Node);

        Assert.Null(await _room.DecideAsync(duplicate, duplicate));
        Assert.Equal(OutsideTree.NoBranch, (await _room.ProfileAsync(duplicate)).Node);
    }

    [Fact]
    public async Task Nobody_merges_a_record_into_their_own_alone_or_during_a_meeting()
    {
        var duplicate = await _room.MemberAsync();
        Assert.Equal(Waits, Outcome(await _room.MergeAsync(Above, duplicate, Above)));
        await _room.OpenAsync();

        Assert.Equal(ParticipationRefusals.MergeWhileOpen, await _room.DecideAsync(Dues.Root.Secretary, duplicate));
    }

    [Fact]
    public async Task Undoing_an_import_keeps_later_edits_and_asks_about_those_who_have_taken_part()
    {
        var (renamed, edited) = (await _room.MemberAsync(name: "甲"), await _room.MemberAsync(name: "乙"));
        var before = (await _room.PreviewAsync()).Expected;
        var id = Scene.Id("b-");
        var branch = new RosterNode(
            id,
            Dues.Committee.Id,
            NodeKind.Branch,
            "错支部",
            $"{Dues.Committee.Node.Path}{id}/"
        );
        RosterMember[] added =
        [
            _room.NewPerson("丙"),
            _room.NewPerson("丁"),
            _room.NewPerson("戊"),
            _room.NewPerson("己") with
            {
                Node = id,
            },
        ];
        var import = await _room.ImportAsync(
            new RosterPlan([branch], added, [new(renamed.Member, Role.Publicity, _room.Branch.Id)])
            {
                Updates = [Rename(renamed, "甲错"), Rename(edited, "乙错")],
            }
        );
        Outcome(await _room.EditAsync(Secretary, edited.Member, Edit("乙对")));
        await _room.SignInAsync(await Dues.ActorAsync(added[1].Id));
        await _room.SignInAsync(await Dues.ActorAsync(added[2].Id));
        var imports = Dues.Get<ImportUndo>();
        Assert.Equal(CommonRefusals.NotFound, (await imports.Preview(Secretary, import)).Refusal);

        var preview = (await imports.Preview(Above, import)).Preview!;
        Outcome(await imports.Undo(Above, import, new(NewId(), [added[1].Id])));

        Assert.Equal((1, 1, 1, 1), (preview.Reverted, preview.Surviving, preview.Posts, preview.Nodes));
        Assert.Equal(
            ["丁", "戊"],
            preview.People.Where(static it => it.Stays == StayReason.TookPart).Select(static it => it.Name)
        );
        Assert.Equal(before + 1, (await _room.PreviewAsync()).Expected);
        Assert.Equal(
            ("甲", "乙对"),
            ((await _room.ProfileAsync(renamed)).Name, (await _room.ProfileAsync(edited)).Name)
        );
        Assert.Empty((await Dues.ActorAsync(renamed.Member)).Offices);
        Assert.Null(await Dues.Get<IOrganisationStore>().Node(id, default));
        Assert.Equal(RosterChangeRefusals.ImportOver, (await imports.Undo(Above, import, new(NewId(), null))).Refusal);

        static RosterUpdate Rename(Actor it, string name) => new(new(it, ""), new(it with { Name = name }, ""));
    }

    [Fact]
    public async Task An_import_can_be_undone_for_30_days()
    {
        var import = await _room.ImportAsync(RosterPlan.Empty with { Members = [_room.NewPerson("丙")] });

        hub.Clock.Advance(TimeSpan.FromDays(30) - TimeSpan.FromHours(1));
        Assert.Null((await Dues.Get<ImportUndo>().Preview(Above, import)).Refusal);
        hub.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(RosterChangeRefusals.ImportOver, (await Dues.Get<ImportUndo>().Preview(Above, import)).Refusal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Any_changes_and_their_undoing_restore_all_counts_quorums_and_dues(int seed)
    {
        var (random, group, people) = (new Random(seed), await _room.GroupAsync("第一党小组"), new List<Actor>());
        for (var n = 0; n < 6; n++)
        {
            people.Add(
                await _room.MemberAsync(
                    random.Next(3) == 0 ? null : 500_000,
                    category: n == 0 ? Category.Probationary : Category.Full
                )
            );
        }

        foreach (var member in people.Where(_ => random.Next(2) == 0))
        {
            await ((await Dues.MonthAsync(member)).Fen is null ? Task.CompletedTask : Dues.CashAsync(member));
            await hub
                .Grains.GetGrain<IMemberGrain>(member.Member)
                .Award([new(member.Member, PointRules.Quiz, $"quiz/{random.Next(3)}", hub.Clock.GetUtcNow())]);
        }

        GatheringInfo[] meetings = [await MeetAsync(), await MeetAsync()];
        await Dues.OnAsync("2026-08-10");
        for (var round = 0; round < 4; round++)
        {
            var (before, made) = (await FiguresAsync(), new Stack<string>());
            for (var step = 0; step < 3; step++)
            {
                hub.Clock.Advance(TimeSpan.FromMinutes(1));
                var (member, other) = (people[random.Next(people.Count)], people[random.Next(people.Count)]);
                var outcome = await (
                    random.Next(6) switch
                    {
                        0 => _room.EditAsync(
                            Above,
                            member.Member,
                            Edit(category: random.Next(2) == 0 ? Category.Activist : Category.Probationary)
                        ),
                        1 => _room.EditAsync(Above, member.Member, Edit() with { Relation = Relation.Pocket }),
                        2 => Roster.Group(Above, new(NewId(), [member.Member], group)),
                        3 => _room.EndAsync(Above, member, (EndReason)random.Next(3)),
                        4 => _room.RemoveAsync(Above, member),
                        _ => _room.MergeAsync(Above, member, other),
                    }
                );
                if (outcome.Refusal is null)
                {
                    Assert.Equal(0, Outcome(outcome).Waiting);
                    made.Push((await _room.LastAsync(member)).Id);
                }

                await _room.BillAsync();
            }

            Assert.NotEmpty(made);
            Assert.NotEqual(before, await FiguresAsync());
            foreach (var change in made)
            {
                hub.Clock.Advance(TimeSpan.FromMinutes(1));
                Outcome(await Dues.Get<RosterDecisions>().Undo(Above, change, new(NewId(), null)));
                await _room.BillAsync();
            }

            Assert.Equal(before, await FiguresAsync());
        }

        Task<GatheringInfo> MeetAsync() => _room.MeetAsync([.. people.Where(_ => random.Next(2) == 0)]);

        async Task<List<string>> FiguresAsync()
        {
            var next = await _room.PreviewAsync();
            List<string> figures = [$"{next.Expected} {next.Vote}"];
            foreach (var meeting in meetings)
            {
                figures.Add($"{await _room.TurnoutAsync(meeting)}");
            }

            foreach (var id in people.Select(static it => it.Member))
            {
                var person = await Dues.ActorAsync(id);
                var dues = await Dues.Dues.Own(person);
                figures.Add($"{person.Node} {person.Category} {person.Relation} {await _room.PointsAsync(person)}");
                figures.AddRange(
                    dues.Months.Select(static it => $"{it}").Concat(dues.Receipts.Select(static it => it.Id))
                );
                figures.AddRange(
                    (await Dues.Get<AttendanceQueries>().GetOwnHistory(id)).Select(static it =>
                        $"{it.Gathering} {it.Presence}"
                    )
                );
            }

            return figures;
        }
    }
}
