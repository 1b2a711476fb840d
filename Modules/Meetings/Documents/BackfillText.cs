namespace Modules.Meetings;

/// <summary>How a file says that a meeting is 补录.</summary>
public static class BackfillText
{
    public static string Get(BackfillNote note, HubCalendar calendar) =>
        $"补录（{note.By}，{WordText.Date(calendar.DateOf(note.At))}）";
}
