namespace Platform.Organisation;

/// <summary>First sign-in codes of new members: the file gets the code, the plan its hash.</summary>
public static class FirstCodes
{
    public const string Header = "登记号码,姓名,首次登录码";

    /// <summary>Progress is told this often, in members.</summary>
    private const int Stride = 1_000;

    /// <param name="file">Takes one line a member: where it stands must be as safe as a password.</param>
    /// <param name="reportProgress">Told the share of the members, 0–1.</param>
    public static RosterPlan Issue(RosterPlan plan, TextWriter file, Action<double> reportProgress)
    {
        file.WriteLine(Header);
        var members = new List<RosterMember>(plan.Members.Count);
        foreach (var member in plan.Members)
        {
            members.Add(member with { CredentialHash = Write(file, member.Number, member.Name), MustChange = true });
            if (members.Count % Stride == 0)
            {
                reportProgress((double)members.Count / plan.Members.Count);
            }
        }

        reportProgress(1);
        return plan with { Members = members };
    }

    /// <summary>Makes one code and writes its line. Answers its hash.</summary>
    public static string Write(TextWriter file, string number, string name)
    {
        HeavyWork.GiveWay();
        var code = InitialCode.Create();
        // A tab keeps spreadsheets from rounding the 19 digits.
        file.WriteLine($"\"\t{number}\",{name},{code}");
        return InitialCode.Hash(code);
    }
}
