namespace Modules.Cases;

/// <summary>Whom one turn of a consultation concerns. What it writes stands in the thread.</summary>
internal sealed class ConsultationDraft(DateTimeOffset at)
{
    public DateTimeOffset At => at;

    /// <summary>Read before anything is decided.</summary>
    public ConsultationParties? Parties { get; set; }
    public bool AskerHasMoved { get; set; }

    /// <summary>The desk is not told what the asker chooses after waiting.</summary>
    public bool IsForAskerAlone { get; set; }

    public ConsultationRules RulesOf(ConsultationThread thread) =>
        new(thread, Parties!.Officers, AskerHasMoved, at) { IsReleased = Parties!.IsReleased };

    public IEnumerable<string> Readers(string asker)
    {
        var officers = AskerHasMoved || IsForAskerAlone ? [] : Parties!.Officers.Select(static it => it.Member);
        return Parties!.MemberReads ? officers.Append(asker) : officers;
    }
}
