namespace Grains.Gatherings;

/// <summary>
/// Handles the steps of a formal vote (<see cref="VoteStep"/>) inside a turn of the gathering's grain. It checks who
/// may take the step and consults the vote's <see cref="IVoteTopic"/>, then lets <see cref="Voting"/> change the room.
/// It does all reading first, so a database failure leaves the room as it was. A "box" is one vote with its ballots and
/// its lists of voters (Rolls); it is "lost" if its encrypted ballots are unreadable. A meeting is "late" if it was
/// held on paper and entered afterwards.
/// </summary>
internal sealed class VoteStepHandler(
    IEnumerable<IVoteTopic> topics,
    PhonePermissions phones,
    ScrutineerAccounts accounts,
    HubCalendar calendar
) : IFeature
{
    private const int MaxVotes = 200;
    private const int MaxNames = 500;

    public async Task<VoteAnswer> Decide(Room room, UnitOfWork work, Actor actor, VoteStep step)
    {
        // Count those who have come since the running vote opened as present.
        room.Votes.NoteArrivals();
        return step switch
        {
            _ when !room.Info.Type.HoldsVotes() => VoteRefusals.Kind,
            // An account that was reset cannot affect a result until its owner is confirmed.
            CloseVote
            or EnterCount
            or ConfirmCount
            or SendOpinion when room.IsVisibleTo(actor) && actor.CheckOwner() is { } unconfirmed => unconfirmed,
            OpenVote or CloseVote or VoidVote when room.Chairing.AuthorizeChair(actor) is not null =>
                AgendaRefusals.ChairOnly,
            OpenVote open => await Open(room, work, actor, open.Request),
            CloseVote close when room.Votes.Find(close.Vote) is { } box => await Close(
                room,
                work,
                actor,
                box,
                close.Hands ?? Marks.None
            ),
            VoidVote end when room.Votes.Find(end.Vote) is { } box => Void(room, work, actor, box, end.Reason),
            EnterCount enter when room.Votes.Find(enter.Vote) is { } box => Enter(room, work, actor, box, enter.Count),
            ConfirmCount confirm when room.Votes.Find(confirm.Vote) is { } box => await Confirm(
                room,
                work,
                actor,
                box,
                confirm.Version
            ),
            AnnounceVote announce => await Announce(room, work, actor, announce),
            SendOpinion opinion => AddWrittenOpinion(room, work, actor, opinion),
            _ => CommonRefusals.NotFound,
        };
    }

    public async Task<ChairVoteView> GetChairView(Room room, DateTimeOffset now) =>
        new(
            await Offers(MeetingOf(room, now)),
            await Methods(room, now),
            await accounts.WhoCanSignIn([.. Voting.MayScrutinise(room).Take(MaxNames)]),
            room.Votes.HandsLeft()
        );

    private async Task<VoteMethod[]> Methods(Room room, DateTimeOffset now) =>
        room.Votes.IsEnteredLate ? [VoteMethod.Paper]
        : await phones.Allows(room.Info.Node, calendar.DateOf(now)) ? Enum.GetValues<VoteMethod>()
        : [VoteMethod.Open, VoteMethod.Paper];

    private async Task<VoteAnswer> Open(Room room, UnitOfWork work, Actor actor, VoteRequest request)
    {
        if (room.Votes.Find(request.Id) is { } known)
        {
            return known.Vote.Topic == request.Topic && known.Vote.Subject == request.Subject
                ? VoteAnswer.Done
                : CommonRefusals.Conflict;
        }

        request = request with { Note = PlainText.Clean(request.Note, lines: true) };
        if (ValidateOpen(room, request) is { } refusal)
        {
            return refusal;
        }

        var proposal = TopicOf(request.Topic) is { } topic
            ? await topic.Propose(MeetingOf(room, work.At), request)
            : VoteRefusals.Topic;
        if (proposal.Motion is not { } motion)
        {
            return proposal.Refusal!;
        }

        var scrutineers = Voting
            .MayScrutinise(room)
            .Select(static it => it.Member)
            .Intersect(motion.Scrutineers.Length > 0 ? motion.Scrutineers : request.Scrutineers ?? []);
        VoteAnswer answer = request.Method switch
        {
            VoteMethod.Paper when await accounts.Check(scrutineers) is { } absent => new VoteAnswer(
                absent,
                "scrutineers"
            ),
            not VoteMethod.Paper when room.Votes.IsEnteredLate => VoteRefusals.OnPaper,
            VoteMethod.Open when motion.Secret || motion.Candidates.Length > 0 => VoteRefusals.Secret,
            VoteMethod.Phone when !await phones.Allows(room.Info.Node, calendar.DateOf(work.At)) => VoteRefusals.Phones,
            _ => new Voting(room, work).Open(actor, request, motion),
        };
        if (answer.Refusal is null)
        {
            // Record who sent the command that created this vote.
            work.Add(
                new Changes().May(CommandWrite.InsertCreation(actor.Member, work.At, room.Info.Id, request.Id)),
                actor.Member
            );
        }

        return answer;
    }

    // Texts.Optional is null if the note exceeds the length in its [Text] attribute.
    private static Refusal? ValidateOpen(Room room, VoteRequest request) =>
        !RequestId.IsValid(request.Id) || request is not { Topic: not null, Subject.Length: <= RequestId.MaxLength }
            ? CommonRefusals.Invalid
        : !room.TakesVotes ? GatheringRefusals.NotOpen
        : Texts.Optional(() => request.Note) is null ? VoteRefusals.Title
        : room.Votes.Open is not null ? VoteRefusals.Running
        : room.Proceedings.Split is not null ? GroupRefusals.NoVote
        : room.Votes.All.Length >= MaxVotes ? VoteRefusals.TooMany
        : null;

    private async Task<VoteAnswer> Close(Room room, UnitOfWork work, Actor actor, BallotBox box, Marks hands) =>
        box.Vote switch
        {
            { State: VoteState.Closed } => VoteAnswer.Done,
            { State: VoteState.Void } => VoteRefusals.Over,
            { Method: VoteMethod.Paper } => VoteRefusals.OnPaper,
            { Method: VoteMethod.Phone } when box.Ballots < VoteThresholds.MinVotersOnPhones && !box.Lost =>
                VoteRefusals.FewBallots,
            _ when hands.Total > room.Votes.HandsLeft() => new VoteAnswer(VoteRefusals.Hands, "hands"),
            _ => await Conclude(room, work, actor, box, hands, confirmed: null),
        };

    private static VoteAnswer Void(Room room, UnitOfWork work, Actor actor, BallotBox box, string? typedReason) =>
        box.Vote.State switch
        {
            VoteState.Void => VoteAnswer.Done,
            VoteState.Closed => VoteRefusals.Over,
            _ => PlainText.Line(typedReason, RoomLimits.ReasonCodePoints) is { } reason
                ? new Voting(room, work).Void(box, actor.Member, reason)
                : new VoteAnswer(VoteRefusals.Reason, "reason"),
        };

    private static VoteAnswer Enter(Room room, UnitOfWork work, Actor actor, BallotBox box, PaperCount count) =>
        box switch
        {
            _ when room.Chairing.AuthorizeChair(actor) is not null && !box.IsScrutineer(actor.Member) =>
                VoteRefusals.ScrutineerOnly,
            { Vote.Method: not VoteMethod.Paper } => VoteRefusals.NotPaper,
            { IsOpen: false } => VoteRefusals.Over,
            _ => new Voting(room, work).Enter(actor, box, count),
        };

    private async Task<VoteAnswer> Confirm(Room room, UnitOfWork work, Actor actor, BallotBox box, long version)
    {
        if (!box.IsScrutineer(actor.Member))
        {
            return VoteRefusals.ScrutineerOnly;
        }

        if (box.Vote.Confirmed?.Contains(actor.Member) == true)
        {
            return VoteAnswer.Done;
        }

        if (box.Rolls.Entered?.Version != version)
        {
            return box.IsOpen ? VoteRefusals.Recounted : VoteRefusals.Over;
        }

        if (box.IsElectedByWriteIn(actor.Member))
        {
            return VoteRefusals.ScrutineerElected;
        }

        string[] confirmed = [.. box.Vote.Confirmed!, actor.Member];
        return confirmed.Length < Voting.MinScrutineers
            ? new Voting(room, work).Publish(
                box,
                box.Vote with
                {
                    Confirmed = confirmed,
                },
                actor.Member,
                VoteActions.Confirm
            )
            : await Conclude(room, work, actor, box, Marks.None, confirmed);
    }

    private async Task<VoteAnswer> Conclude(
        Room room,
        UnitOfWork work,
        Actor actor,
        BallotBox box,
        Marks hands,
        string[]? confirmed
    )
    {
        var voting = new Voting(room, work);
        if (voting.IsLost(box))
        {
            return VoteRefusals.Over;
        }

        var counted = box.CountResult(hands, room.Votes.OpinionsOn(box.Vote)?.Sum ?? Marks.None) with
        {
            Confirmed = confirmed,
        };
        var conclusion = await TopicOf(counted.Topic)!.Conclude(MeetingOf(room, work.At), counted);
        return conclusion.Changes.Refusal is { } refusal ? refusal : voting.Close(actor, box, counted, conclusion);
    }

    /// <summary>
    /// Puts a vote on a person on the agenda of a planned meeting, or takes it off. Members who will be absent can then
    /// send written opinions.
    /// </summary>
    private async Task<VoteAnswer> Announce(Room room, UnitOfWork work, Actor actor, AnnounceVote request)
    {
        if (!room.VoteAccess.RunsVotes(actor) || !room.Info.IsAhead(room.Terms, work.At))
        {
            return room.VoteAccess.RunsVotes(actor) ? GatheringRefusals.HasOpened : AgendaRefusals.ChairOnly;
        }

        var announced = room.Votes.Announced.Find(one => one.Vote.Subject == request.Subject);
        var changes = new Changes().Audit(
            VoteActions.Announce,
            room.Id,
            $"{request.Subject} {(request.On ? "added" : "removed")}"
        );
        if (announced is not null && !request.On)
        {
            room.Votes.Announced.Remove(announced);
            // Null counts delete the written opinions that were already sent.
            work.Set(new BallotCount(announced.Key, Counts: null));
            work.Add(
                changes.Must($"delete from announced_vote where gathering = {room.Id} and subject = {request.Subject}"),
                actor.Member
            );
        }
        else if (announced is null && request.On)
        {
            var offers = await Offers(MeetingOf(room, work.At));
            if (
                Array.Find(offers, one =>
                    one.Subject == request.Subject && one.Topic is VoteTopics.Admission or VoteTopics.Conversion
                )
                is not { } vote
            )
            {
                return VoteRefusals.Topic;
            }

            room.Votes.Announced.Add(new WrittenOpinions(vote));
            work.Add(
                changes.Must(
                    $"insert into announced_vote (gathering, subject, topic, title) values ({room.Id}, {vote.Subject}, {vote.Topic}, {vote.Title})"
                ),
                actor.Member
            );
        }

        return VoteAnswer.Done;
    }

    private static VoteAnswer AddWrittenOpinion(Room room, UnitOfWork work, Actor actor, SendOpinion opinion)
    {
        var isBeforeMeeting = room.Info.IsAhead(room.Terms, work.At);
        if ((isBeforeMeeting ? room.VoteAccess.AuthorizeVoter(actor) : VoteRefusals.OpinionLate) is { } refusal)
        {
            return refusal;
        }

        if (room.Votes.Announced.Find(one => one.Vote.Subject == opinion.Subject) is not { } opinions)
        {
            return CommonRefusals.NotFound;
        }

        opinions.Set(actor.Member, opinion.Choice);
        work.Set(opinions.Seal());
        return VoteAnswer.Done;
    }

    private IVoteTopic? TopicOf(string name) => topics.FirstOrDefault(topic => topic.Handles(name));

    private async Task<VoteOffer[]> Offers(Meeting meeting) =>
        [.. (await Task.WhenAll(topics.Select(topic => topic.Offers(meeting)))).SelectMany(static offers => offers)];

    private Meeting MeetingOf(Room room, DateTimeOffset now) =>
        new(
            room.Info,
            now,
            calendar.DateOf(room.HeldAt),
            room.Votes.IsEnteredLate,
            room.Votes.Policy,
            [.. room.Attendance.People.Select(static who => who.Line).OfType<RosterLine>()],
            room.Votes.All
        )
        {
            Excluding = room.Votes.Open?.Rolls.Excludes ?? [],
        };
}
