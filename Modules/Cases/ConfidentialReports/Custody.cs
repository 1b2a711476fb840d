namespace Modules.Cases;

/// <summary>Gives a report's key to those who are to hold it, and takes it from everybody else.</summary>
internal sealed class Custody(DeskFinder finder, DisclosurePolicies policies, HubCalendar calendar, TimeProvider clock)
    : IFeature
{
    internal DateOnly Today => calendar.DateOf(clock.Now());

    /// <summary>Follows what a new check has found. False: nothing had to change.</summary>
    internal async Task<bool> Follow(Disclosure it, Seating seating)
    {
        if (seating.Desk != it.Desk)
        {
            it.File.Register.Add(
                new RegisterLine(DeskAct.MoveUp, null, Today, null, await finder.NameOf(seating.Desk))
            );
        }

        if (!Give(it, seating))
        {
            return false;
        }

        // What nobody may read any more does not end, and must not be kept for ever either.
        it.DestroyOn =
            it.IsOver ? it.DestroyOn
            : seating.Holders is [] ? await DestructionDay()
            : null;
        return true;
    }

    internal static bool Give(Disclosure it, Seating seating)
    {
        var (before, desk) = (it.Holders, it.Desk);
        it.Unread |= it.Arrived && seating.Desk != desk;
        it.Desk = seating.Desk;
        it.Holders =
        [
            .. seating.Holders.Select(reader => new Holder(
                reader.Member,
                reader.Node,
                reader.Home,
                before.Find(held => held.Member == reader.Member)?.Wrapped
                    ?? Seals.Wrap(reader.PublicKey, it.Key, it.Id)
            )),
        ];
        return desk != it.Desk || !before.ToHashSet().SetEquals(it.Holders);
    }

    /// <summary>For a report that ends today.</summary>
    internal async Task<DateOnly> DestructionDay() => Today.AddYears((await policies.On(Today)).Years);

    internal void Note(Disclosure it, DeskAct act, string reader, string? about = null)
    {
        var time = clock.Now().ToOffset(calendar.Offset);
        var line = new RegisterLine(act, reader, Today, new TimeOnly(time.Hour, time.Minute), about);
        if (it.File.Register.LastOrDefault() != line)
        {
            it.File.Register.Add(line);
        }
    }
}
