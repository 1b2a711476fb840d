using Modules.Admin;

namespace Web.Tests.Admin;

/// <summary>The staff directory, read from a real OpenLDAP.</summary>
public sealed class OpenLdapTests
{
    private const string Base = "dc=example,dc=cn";
    private const string Group = $"cn=staff,{Base}";

    [Fact]
    public async Task A_group_of_1200_is_read_page_by_page_although_the_server_knows_no_nested_groups()
    {
        await using var slapd = new Daemon();
        var settings = await StartAsync(slapd, people: 1_300, inGroup: 1_200);
        var read = new List<Employee>();

        LdapStaff.Read(settings, TestDate.Now, read.Add);

        Assert.Equal(
            Enumerable.Range(0, 1_200).Select(static nth => $"A{nth}"),
            read.Select(static it => it.StaffNumber)
        );
    }

    [Theory]
    [InlineData("child", true)]
    [InlineData("DomainDnsZones", false)]
    public async Task A_run_is_incomplete_where_a_part_that_may_hold_people_is_on_another_server(
        string part,
        bool isIncomplete
    )
    {
        await using var slapd = new Daemon();
        var referral =
            $"dn: dc={part},{Base}\nobjectClass: referral\nobjectClass: extensibleObject\ndc: {part}\nref: ldap://{part}.invalid/dc={part},{Base}\n";
        var settings = await StartAsync(slapd, people: 3, inGroup: 3, referral);

        var fault = Record.Exception(() => LdapStaff.Read(settings, TestDate.Now, static _ => { }));

        Assert.Equal(
            isIncomplete ? DirectoryFault.Search : null,
            fault is null ? (DirectoryFault?)null : Assert.IsType<IncompleteException>(fault).Fault
        );
    }

    private static async Task<DirectoryOptions> StartAsync(
        Daemon slapd,
        int people,
        int inGroup,
        params string[] further
    )
    {
        var settings = new DirectoryOptions
        {
            Url = new Uri($"ldap://127.0.0.1:{FreePort.Find()}"),
            Tls = false,
            User = $"cn=hub,{Base}",
            Password = Guid.NewGuid().ToString("N"),
            Base = Base,
            Group = Group,
        };
        await File.WriteAllTextAsync(
            Path.Combine(slapd.Folder, "slapd.conf"),
            $"""
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/inetorgperson.schema
            moduleload back_mdb
            moduleload memberof
            database mdb
            directory {slapd.Folder}
            suffix {Base}
            rootdn {settings.User}
            rootpw {settings.Password}

            """
        );
        await File.WriteAllLinesAsync(
            Path.Combine(slapd.Folder, "staff.ldif"),
            [
                $"dn: {Base}\nobjectClass: domain\ndc: example\n",
                .. further,
                .. Enumerable
                    .Range(0, people)
                    .Select(nth =>
                        $"dn: cn=p{nth},{Base}\nobjectClass: inetOrgPerson\ncn: p{nth}\nsn: p\nemployeeNumber: A{nth}\n"
                        + (nth < inGroup ? $"memberOf: {Group}\n" : "")
                    ),
            ]
        );
        await slapd.RunAsync("slapadd", "-q", "-f", "slapd.conf", "-l", "staff.ldif");
        // It says "slapd starting" before it listens, and this when it first waits for a connection.
        await slapd.StartAsync(
            "daemon: epoll: listen=",
            "slapd",
            "-d",
            "conns",
            "-f",
            "slapd.conf",
            "-h",
            $"{settings.Url}"
        );
        return settings;
    }
}
