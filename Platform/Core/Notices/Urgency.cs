namespace Platform.Core;

/// <summary>How soon a line leaves the hub. The names are stored.</summary>
public enum Urgency
{
    /// <summary>At once: a summons. Lapses with its gathering.</summary>
    Now,

    /// <summary>
    /// As <see cref="Soon"/>, but about a gathering that is planned: at its opening the summons takes its place.
    /// </summary>
    Meeting,

    /// <summary>
    /// If still unread after a short wait: an answer, a message that was hidden, a term that ended. Lapses after three
    /// days.
    /// </summary>
    Soon,

    /// <summary>
    /// With the others of its kind on the morning of the next working day. After that day it rings no more.
    /// </summary>
    Digest,

    /// <summary>At once and at any hour: a new sign-in code. Lapses after a day.</summary>
    Security,

    /// <summary>
    /// At once, but nobody is woken: what operators have to look at, a booking that was cancelled, a slot that is free.
    /// Lapses after a day.
    /// </summary>
    Alarm,

    /// <summary>It waits in the hub.</summary>
    Never,

    /// <summary>
    /// At once and at any hour, unless a page that is open shows it: what an organisation has to tell everybody. Lapses
    /// after two days.
    /// </summary>
    Emergency,

    /// <summary>At a time that the member chose, even in quiet hours. Lapses after ten minutes.</summary>
    Chosen,
}
