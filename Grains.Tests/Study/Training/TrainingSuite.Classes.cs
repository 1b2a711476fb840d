using Grains.Tests.Cases;
using Grains.Tests.Core;
using Grains.Tests.Organisation;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Study;

public abstract partial class TrainingSuite
{
    [Fact]
    public async Task A_class_opens_only_with_all_five_fields()
    {
        var (classes, plan) = (Get<Classes>(), Plan());
        ClassPlan[] incomplete =
        [
            plan with
            {
                Curriculum = " ",
            },
            plan with
            {
                Teachers = "",
            },
            plan with
            {
                Funding = null!,
            },
            plan with
            {
                Delivery = "",
            },
            plan with
            {
                Certification = "\n",
            },
        ];
        foreach (var draft in incomplete)
        {
            var id = (await classes.Create(Organiser, _scene.Beijing.Id, new SaveClass(NewId, 0, draft, null))).Result;
            Assert.Equal(TrainingRefusals.FiveFields, await classes.Open(Organiser, id, Request));
            Assert.Equal(CommonRefusals.NotFound, await Get<Enrolments>().Enrol(_member, id, Request));
            Assert.Null(await classes.Cancel(Organiser, id, new CancelClass(NewId, null)));
        }

        Assert.Equal(
            TrainingRefusals.FiveFields,
            await classes.Save(Organiser, await OpenAsync(plan), new SaveClass(NewId, 2, incomplete[0], Questions))
        );
    }

    [Fact]
    public async Task A_plan_is_validated_and_can_change_until_the_first_check_in()
    {
        var (plan, id) = (Plan(), await OpenAsync(Plan(), _member));
        Assert.Equal(CommonRefusals.Invalid, await Save(null));
        Assert.Equal(TrainingRefusals.Text, await Save(plan with { Title = null! }));
        Assert.Equal(TrainingRefusals.Places, await Save(plan with { Places = -1 }));
        Assert.Equal(CommonRefusals.NotFound, await Save(plan with { Base = "tb-none" }));
        HalfDay[][] wrong =
        [
            null!,
            [null!],
            [new(Now.Ms(), long.MaxValue)],
            [new(Now.Ms(), 0)],
            [.. plan.HalfDays, .. plan.HalfDays],
        ];
        foreach (var halfDays in wrong)
        {
            Assert.Equal(TrainingRefusals.HalfDays, await Save(plan with { HalfDays = halfDays }));
        }

        Assert.Null(await Save(Plan(halfDays: 2)));
        Assert.Equal([TrainingNoticeKind.Rescheduled], await NoticesAsync(_member));
        Assert.Equal(TrainingRefusals.Version, await Save(plan));

        Assert.Null(await TickAsync(id, _member));
        Assert.Equal(TrainingRefusals.Started, await Save(plan));
        Assert.Equal(TrainingRefusals.Attended, await Get<Enrolments>().Leave(_member, id, Request));
        Assert.Null(await TickAsync(id, _member, present: false));
        Assert.Null(await Get<Classes>().Cancel(Organiser, id, new CancelClass(NewId, "台风")));
        Assert.Contains(TrainingNoticeKind.Cancelled, await NoticesAsync(_member));

        Task<Refusal?> Save(ClassPlan? changed) =>
            Get<Classes>().Save(Organiser, id, new SaveClass(NewId, 2, changed, Questions));
    }

    [Fact]
    public async Task Thirty_people_at_once_fill_ten_places_and_the_waiting_list_moves_up_in_order()
    {
        var (enrolments, id, people) = (
            Get<Enrolments>(),
            await OpenAsync(Plan()),
            (await MembersAsync(30)).ToDictionary(static it => it.Member)
        );
        Assert.All(
            await Task.WhenAll(
                people.Values.Concat(people.Values).Select(it => Task.Run(() => enrolments.Enrol(it, id, Request)))
            ),
            Assert.Null
        );
        var before = (await Get<ClassQueries>().Desk(Organiser, id))!;
        Assert.Equal((10, 20), (before.Participants.Length, before.Waiting.Length));

        Assert.All(
            await Task.WhenAll(
                before.Participants[..7].Select(it => Task.Run(() => enrolments.Leave(people[it.Member], id, Request)))
            ),
            Assert.Null
        );
        Assert.Null(
            await enrolments.Remove(Organiser, id, new RemoveParticipant(NewId, before.Participants[7].Member))
        );
        Assert.Equal(
            TrainingRefusals.Places,
            await enrolments.SetPlaces(Organiser, id, new SetClassPlaces(NewId, 9, Edits.Was(new { Places = 10 })))
        );
        Assert.Null(
            await enrolments.SetPlaces(Organiser, id, new SetClassPlaces(NewId, 12, Edits.Was(new { Places = 10 })))
        );

        var after = (await Get<ClassQueries>().Desk(Organiser, id))!;
        var (movedUp, next) = (people[before.Waiting[9].Member], people[before.Waiting[10].Member]);
        Assert.Equal(before.Waiting[10..].Select(static it => it.Member), after.Waiting.Select(static it => it.Member));
        Assert.Equal([TrainingNoticeKind.Placed], await NoticesAsync(movedUp));
        Assert.Equal(
            (12, 1, 0, 1),
            (
                after.Participants.Length,
                await InboxAsync(movedUp),
                await InboxAsync(next),
                (await ViewAsync(id, next)).Position
            )
        );
        Assert.Equal(TrainingRefusals.NoPlace, await TickAsync(id, next));

        var removed = people[before.Participants[7].Member];
        Assert.Equal([DecisionKind.Enrolment], await Annulments.AnnulAllAsync(hub, removed));
        Assert.Equal((1, 2), ((await ViewAsync(id, removed)).Position, (await ViewAsync(id, next)).Position));
    }

    [Fact]
    public async Task A_class_reaches_both_lines_below_and_enterprise_heads_only_if_it_is_open_to_them()
    {
        var (queries, head) = (Get<ClassQueries>(), await _scene.MemberAsync(_scene.Branch, Category.SeatHolder));
        var (inner, open) = (await OpenAsync(Plan()), await OpenAsync(Plan() with { OpenToHeads = true }, head));
        var sector = (
            await Get<Classes>()
                .Create(_scene.Editor(_scene.Company), _scene.Company.Id, new SaveClass(NewId, 0, Plan(), null))
        ).Result;
        Assert.Null(await Get<Classes>().Open(_scene.Editor(_scene.Company), sector, Request));

        Assert.Equal(3, (await queries.Catalogue(_member)).Count);
        Assert.Equal(open, Assert.Single(await queries.Catalogue(head)).Id);
        Assert.Equal(CommonRefusals.NotFound, await Get<Enrolments>().Enrol(head, inner, Request));
        Assert.Empty(await queries.Catalogue(_scene.Editor(_scene.Village)));

        Assert.Null(await Get<PrivacyService>().Set(head.Member, new SetPrivacy(NewId, Audience.Nobody, [])));
        Assert.Equal(head.Name, (await queries.Desk(Organiser, open))!.Participants[0].Name);
        Assert.Null((await queries.Desk(_scene.Editor(_scene.Centre), open))!.Participants[0].Name);
    }

    [Fact]
    public async Task The_halls_code_changes_every_30_seconds_and_cannot_be_guessed()
    {
        var (checkIns, late, guesser) = (
            Get<CheckIns>(),
            await _scene.MemberAsync(_scene.Branch),
            await _scene.MemberAsync(_scene.Branch)
        );
        var id = await OpenAsync(Plan(halfDays: 2), _member, late, guesser);
        var first = await Code();
        Assert.Null(await Enter(_member, first));
        Advance(TimeSpan.FromSeconds(35));
        Assert.Equal(TrainingRefusals.Code, await Enter(late, first));

        var guesses = await Task.WhenAll(Enumerable.Range(0, 15).Select(_ => Task.Run(() => Enter(guesser, "guess"))));
        Assert.Equal(10, guesses.Count(static it => it == TrainingRefusals.Code));
        Assert.Equal(TrainingRefusals.CodeTries, await Enter(guesser, await Code()));

        Advance(TimeSpan.FromHours(2));
        Assert.Null(await Enter(late, await Code()));
        Assert.Equal(0, (await HoursAsync()).Hours);
        Advance(TimeSpan.FromHours(1));
        Assert.Equal((null, TrainingRefusals.CheckInTime), (await Code(), await TickAsync(id, _member, 1)));
        Assert.Equal((3, 0), ((await HoursAsync()).Hours, (await HoursAsync(late)).Hours));

        async Task<string?> Code() => (await checkIns.Hall(Organiser, id))!.Code;

        Task<Refusal?> Enter(Actor person, string? code) => checkIns.ByCode(person, id, new CheckInByCode(NewId, code));
    }

    [Fact]
    public async Task An_organiser_can_see_the_key_or_sit_the_exam_but_not_both()
    {
        var (classes, plan, colleague) = (
            Get<Classes>(),
            Plan() with
            {
                Online = true,
                Hours = 1,
            },
            _scene.Writer(_scene.Beijing)
        );
        var (sat, read) = (await OpenAsync(plan), await OpenAsync(plan));
        Assert.Null(await classes.Save(colleague, sat, new SaveClass(NewId, 2, plan with { Title = "改名" }, null)));
        Assert.True(await Get<ClassQueries>().Desk(colleague, sat) is { Editable: true, Questions: null });
        await SitAsync(sat, colleague, 5, handIn: false);
        Assert.Equal(TrainingRefusals.Started, await classes.ShowKey(colleague, sat, Request));

        Assert.Null(await classes.ShowKey(colleague, read, Request));
        Assert.Equal(5, (await Get<ClassQueries>().Desk(colleague, read))!.Questions!.Length);
        Assert.Equal(TrainingRefusals.Examiner, await Get<Exams>().Start(colleague, read, Request));
        Assert.Null(await classes.Save(colleague, read, new SaveClass(NewId, 2, plan, Questions[1..])));
        Assert.Equal(TrainingRefusals.Examiner, await Get<Exams>().Start(Organiser, read, Request));
    }

    [Fact]
    public async Task The_class_desk_is_notified_of_an_enrolment_and_a_check_in()
    {
        var desk = await Node.UpAsync(Get<IGrainFactory>(), Organiser.Member);
        var id = await OpenAsync(Plan(), _member);
        Assert.Equal(new("class-desk", id), (await desk.NextAsync()).Notice);
        Assert.Null(await TickAsync(id, _member));
        Assert.Equal(new("class-desk", id), (await desk.NextAsync()).Notice);
        await desk.DownAsync();
    }

    [Fact]
    public async Task An_exam_marks_a_question_with_several_answers_as_a_whole()
    {
        var (_, id) = await Get<Classes>()
            .Create(
                Organiser,
                _scene.Beijing.Id,
                new SaveClass(NewId, 0, Plan(), [.. Questions.Select(static it => it with { RightOnes = [0, 1] })])
            );
        Assert.Null(
            await Get<Classes>().Open(Organiser, id, Request) ?? await Get<Enrolments>().Enrol(_member, id, Request)
        );
        await SitAsync(id, _member, 3, handIn: false);
        Assert.Null(await Get<Exams>().Answer(_member, id, new(NewId, 0, 0, [1, 0])));
        Assert.Null(await Get<Exams>().Answer(_member, id, new(NewId, 1, 0, [])));
        Assert.True(
            (await ViewAsync(id)).Exam!.Questions
                is [{ Choices: [0, 1], RightOnes: null }, { Choice: null }, { Choices: [0] }, ..]
        );
        Assert.Null(await Get<Exams>().HandIn(_member, id, Request));
        Assert.Equal(20, (await ViewAsync(id)).Exam!.Score);
    }

    [Fact]
    public async Task An_exam_runs_on_the_servers_clock_and_is_handed_in_automatically()
    {
        var (exams, id, deadline) = (Get<Exams>(), await OpenAsync(Plan(), _member), Now.AddMinutes(30));
        Assert.Empty((await ViewAsync(id)).Exam!.Questions);
        await SitAsync(id, _member, 3, handIn: false);
        Assert.Equal(CommonRefusals.Invalid, await exams.Answer(_member, id, new AnswerExam(NewId, -1, 0)));
        Assert.Equal(CommonRefusals.Invalid, await exams.Answer(_member, id, new AnswerExam(NewId, 0, 2)));

        Advance(TimeSpan.FromMinutes(29));
        Assert.Null(await exams.Start(_member, id, Request));
        await exams.Run(null!, Now, default);
        var running = (await ViewAsync(id)).Exam!;
        Assert.InRange(running.EndsAt!.Value, deadline, Now.AddMinutes(1));
        Assert.Equal([0, 0, 0, null, null], running.Questions.Select(static it => it.Choice));
        Assert.All(running.Questions, static it => Assert.Equal((null, null), (it.Right, it.Why)));

        Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(TrainingRefusals.HandedIn, await exams.Answer(_member, id, new AnswerExam(NewId, 4, 0)));
        await exams.Run(null!, Now, default);
        Assert.True((await ViewAsync(id)).Exam is { Score: 60, Passed: true, Questions: [] });
    }

    [Fact]
    public async Task The_exam_is_open_to_the_end_of_the_seventh_day_after_the_class()
    {
        var people = await MembersAsync(2);
        var id = await OpenAsync(Plan(halfDays: 1), people);
        Advance(TimeSpan.FromDays(7, hours: 14));
        Assert.Null(await Get<Exams>().Start(people[0], id, Request));
        Advance(TimeSpan.FromHours(1));
        Assert.Equal(TrainingRefusals.ExamTime, await Get<Exams>().Start(people[1], id, Request));
    }

    [Fact]
    public async Task A_certificate_needs_80_percent_of_the_half_days_and_60_in_the_exam()
    {
        var people = await MembersAsync(3);
        var id = await OpenAsync(Plan(halfDays: 5), people);
        Assert.Equal(TrainingRefusals.ExamTime, await Get<Exams>().Start(people[0], id, Request));
        Advance(TimeSpan.FromDays(4));
        foreach (
            var (person, halfDays, right, certified) in new[]
            {
                (people[0], 4, 3, true),
                (people[1], 3, 5, false),
                (people[2], 5, 2, false),
            }
        )
        {
            Assert.All(
                await Task.WhenAll(Enumerable.Range(0, halfDays).Select(nth => TickAsync(id, person, nth))),
                Assert.Null
            );
            await SitAsync(id, person, right);
            Assert.Equal(certified, (await ViewAsync(id, person)).Certificate is not null);
        }

        Assert.Null(await TickAsync(id, people[1], 4));
        Assert.NotNull((await ViewAsync(id, people[1])).Certificate);
        Assert.Equal(TrainingRefusals.Certified, await TickAsync(id, people[1], 4, present: false));
        await SitAsync(id, people[2], 2);
        Assert.Equal(TrainingRefusals.Attempts, await Get<Exams>().Start(people[2], id, Request));
    }

    [Fact]
    public async Task A_certificate_lasts_3_years_reminds_60_days_before_and_keeps_its_address_when_revoked()
    {
        var (certificates, today, certificate) = (Get<Certificates>(), Calendar.DateOf(Now), await CertifyAsync());
        var valid = new PublicCertificate("王*明", "党务培训班", today, today.AddYears(3), CertificateState.Valid);
        foreach (var (daysLeft, reminders) in new[] { (61, 0), (60, 1), (1, 1) })
        {
            Advance(certificate.ExpiresAt.AddDays(-daysLeft) - Now);
            await certificates.Run(null!, Now, default);
            Assert.Equal((valid, reminders), (await certificates.Verify(certificate.Id), await InboxAsync(_member)));
        }

        Advance(TimeSpan.FromDays(1));
        Assert.Equal(valid with { State = CertificateState.Expired }, await certificates.Verify(certificate.Id));
        Assert.Null(
            await certificates.Revoke(
                Organiser,
                certificate.Class,
                new RevokeCertificate(NewId, _member.Member, "替考")
            )
        );
        Assert.Null(await TickAsync(certificate.Class, _member));
        Assert.Equal(
            valid with
            {
                State = CertificateState.Revoked,
            },
            await certificates.Verify(Assert.Single(await certificates.OfMember(_member.Member)).Id)
        );
        Assert.Equal([TrainingNoticeKind.Revoked, TrainingNoticeKind.Expiring], await NoticesAsync(_member));

        Assert.Equal([DecisionKind.Certificate], await Annulments.AnnulAllAsync(hub, _member));
        Assert.Equal(valid with { State = CertificateState.Expired }, await certificates.Verify(certificate.Id));

        Advance(TimeSpan.FromDays(1));
        Assert.Null(
            await certificates.Revoke(
                Organiser,
                certificate.Class,
                new RevokeCertificate(NewId, _member.Member, "认错了人")
            )
        );
        Assert.Equal([RemedyKind.Certificate], await hub.WithdrawAllAsync(Organiser, _member));
        Assert.Equal(valid with { State = CertificateState.Expired }, await certificates.Verify(certificate.Id));
    }

    [Fact]
    public async Task Policy_sets_the_committees_target_and_the_years_of_new_certificates()
    {
        var (policies, root, today) = (Get<TrainingPolicies>(), _scene.Editor(_scene.Centre), Calendar.DateOf(Now));
        var change = new SetTrainingPolicy(NewId, 0, 60, 5, "新规划", "党委会", today);
        Assert.Equal(RightRefusals.PolicyOnly, await policies.Set(Organiser, change));
        Assert.Null(await policies.Set(root, change));
        // Not in force today. It also restores the defaults for the other tests.
        Assert.Null(
            await policies.Set(root, new SetTrainingPolicy(NewId, 1, 56, 3, "恢复", "党委会", today.AddYears(1)))
        );

        Assert.Equal(
            (56, today.AddYears(5)),
            ((await HoursAsync(Secretary)).Target, Calendar.DateOf((await CertifyAsync()).ExpiresAt))
        );
        Advance(TimeSpan.FromDays(365));
        Assert.Equal(60, (await HoursAsync(Secretary)).Target);
    }

    [Fact]
    public async Task A_base_is_removed_once_no_visit_is_to_come()
    {
        var bases = Get<TrainingBases>();
        var id = (
            await bases.Create(
                Organiser,
                _scene.Beijing.Id,
                new SaveBase(NewId, "建错的基地", "3 号楼", null, ["周岚"])
            )
        ).Result;
        var visit = (await bases.AddVisit(Organiser, id, new AddVisit(NewId, Now.AddDays(1).Ms(), "周岚", 10))).Result;
        Assert.Equal(CommonRefusals.NotFound, await bases.Remove(_member, id, new TrainingRequest(NewId)));
        Assert.Equal(TrainingRefusals.BaseUsed, await bases.Remove(Organiser, id, new TrainingRequest(NewId)));

        Assert.Null(
            await bases.CancelVisit(Organiser, visit, new TrainingRequest(NewId))
                ?? await bases.Remove(Organiser, id, new TrainingRequest(NewId))
        );
        Assert.DoesNotContain(await bases.For(_member), it => it.Id == id);
        Assert.Null(await bases.View(Organiser, id));
    }

    [Fact]
    public async Task A_visit_to_a_base_is_never_overbooked()
    {
        var (bases, people) = (Get<TrainingBases>(), await MembersAsync(6));
        var id = (
            await bases.Create(
                Organiser,
                _scene.Beijing.Id,
                new SaveBase(NewId, "党群服务中心", "3 号楼", null, ["周岚"])
            )
        ).Result;
        Assert.Equal("党群服务中心", (await ViewAsync(await OpenAsync(Plan() with { Base = id }))).BaseName);
        Assert.Equal(
            TrainingRefusals.Visit,
            (await bases.AddVisit(Organiser, id, new AddVisit(NewId, Now.AddDays(1).Ms(), "别人", 10))).Refusal
        );
        var visit = (await bases.AddVisit(Organiser, id, new AddVisit(NewId, Now.AddDays(1).Ms(), "周岚", 10))).Result;

        var answers = await Task.WhenAll(
            people.Select(it => Task.Run(() => bases.Book(it, visit, new BookVisit(NewId, 3))))
        );
        Assert.Equal(3, answers.Count(static it => it == TrainingRefusals.VisitFull));
        Assert.Null(await bases.Book(people[Array.IndexOf(answers, null)], visit, new BookVisit(NewId, 0)));
        Assert.Null(await bases.Book(_member, visit, new BookVisit(NewId, 4)));
        Assert.True((await bases.View(_member, id))!.Visits is [{ Booked: 10, Mine: 4, Bookings: [] }]);
        Assert.Contains(
            new VisitBooking("王小明", 4) { Member = _member.Member },
            (await bases.View(Organiser, id))!.Visits[0].Bookings
        );

        Assert.Null(await bases.CancelVisit(Organiser, visit, Request));
        Assert.Equal([TrainingNoticeKind.VisitCancelled], await NoticesAsync(_member));
    }

    [Fact]
    public async Task Totals_show_508_classes_with_43475_person_times()
    {
        // One class the usual way: two check-ins are one 人次, and a no-show is none. A course is no class.
        var id = await OpenAsync(Plan(halfDays: 2), _member, Secretary);
        await OpenAsync(Plan() with { Online = true, Hours = 1 });
        Advance(TimeSpan.FromDays(1));
        Assert.Null(await TickAsync(id, _member, 0) ?? await TickAsync(id, _member, 1));
        await Get<HubDatabase>()
            .Execute(
                $"""
                with recursive n (i) as (select 0 union all select i + 1 from n where i < 506)
                insert into training_class (id, node, online, state, version, secret, created_at, starts_at, ends_at)
                select 'tc-' || i, {_scene.Village.Id}, 0, 'Open', 1, '', 0, {Now.AddYears(-1)}, {Now.AddYears(-1)}
                from n
                """
            );
        await Get<HubDatabase>()
            .Execute(
                $"""
                with recursive n (i) as (select 1 union all select i + 1 from n where i < 43474)
                insert into training_check_in (class, member, nth, at) select 'tc-' || (i % 507), 'm-' || (i / 507), 0, 0 from n
                """
            );

        var lastPage = (await Get<ClassQueries>().List(_scene.Editor(_scene.Centre), _scene.Centre.Id, offset: 500))!;
        Assert.Equal(
            (new ClassTotals(508, 43_475, 0), new ClassTotals(1, 1, 0), 9, null),
            (lastPage.Total, lastPage.ThisYear, lastPage.Classes.Length, lastPage.Next)
        );
        Assert.Equal(new ClassTotals(1, 1, 0), (await Get<ClassQueries>().List(Organiser, _scene.Beijing.Id))!.Total);
    }

    private async Task<Certificate> CertifyAsync()
    {
        var id = await OpenAsync(Plan(), _member);
        Assert.Null(await TickAsync(id, _member));
        await SitAsync(id, _member, 5);
        return (await ViewAsync(id)).Certificate!;
    }
}
