/// The words that spreadsheets and their users write, in lower case and without accents.
enum Vocabulary {
    /// Without the leading `#` and the closing `!` or `?`.
    static let errors = set(
        """
        ref,value,name,num,null,div/0,spill,calc,field,blocked,connect,busy,unknown,error,python,\
        bezug,wert,zahl,uberlauf,kalk,valeur,nom,nombre,nul,propagation,valor,nulo,desbordamiento,rif,valore,nome,\
        nullo,verw,waarde,naam,getal,leeg,deel/0,adr,arg,nazwa,liczba,zero,dziel/0,odkaz,hodnota,nazev,cislo,\
        deleni_nulou,referens,vardefel,namn,ogiltigt,division/0,reference,værdi,verdi,navn,viittaus,arvo,nimi,luku,\
        jako/0,basv,deger,ad,sayi,sayi/0,hiv,ertek,nev,szam,zerooszto,puuttuu,saknas,ссылка,знач,имя,число,дел/0,пусто
        """)
    /// The error values that have no closing mark.
    static let bareErrors = set("n/a,nv,n/d,n/b,n/v,i/t,yok,hianyzik,neni_k_dispozici,н/д,getting_data,error")
    static let placeholders = set(
        """
        n/a,na,n.a.,n.a,n. a.,none,(none),null,(null),<null>,\\n,nil,nan,<na>,undefined,unknown,tbd,tba,tbc,(blank),\
        (empty),not available,not applicable,not provided,not given,not known,missing,no phone,no email,no number,xxx,\
        k.a.,k. a.,k/a,n.v.,keine,kein,keine angabe,unbekannt,(leer),entfallt,n/d,n.d.,n/c,s/o,aucun,aucune,inconnu,\
        neant,(vide),ninguno,ninguna,desconocido,sin datos,nessuno,nenhum,n.v.t.,nvt,geen,onbekend,brak,н/д,なし,无
        """)
    static let totals = set(
        """
        total,totals,grand total,subtotal,sub total,sum,total count,total rows,total records,\
        summe,gesamt,gesamtsumme,zwischensumme,ergebnis,gesamtergebnis,insgesamt,total general,sous total,\
        somme,totaux,totales,totale,totale complessivo,total geral,totaal,eindtotaal,razem,suma,celkem,summa,totalt,\
        i alt,yhteensa,toplam,osszesen,итого,всего,合計,合计,总计,総計,합계
        """)
    /// Words in the heading of a column of ids.
    static let identifiers = set("id,no,nr,number,numero,matricule,key,ref,reference,badge,extension,zip,postcode,plz")
    static let averages = set("average,avg,mean,mittelwert,durchschnitt,moyenne,promedio")
    static let rowCounts = set("row,rows,rows affected,row s affected,rows selected,records,zeilen")
    static let yes = set(
        "true,t,yes,y,1,on,x,✓,✔,wahr,ja,j,vrai,oui,verdadero,si,vero,verdadeiro,sim,waar,prawda,tak,はい,نعم")
    static let no = set("false,f,no,n,0,off,falsch,nein,faux,non,falso,nao,onwaar,nee,falsz,nie,いいえ,لا")
    static let currencies = set("eur,usd,gbp,chf,cad,aud,nzd,jpy,cny,inr,sek,nok,dkk,pln,czk,huf,brl,mxn,zar,kr,zl,kc")
    static let weekdays = set(
        """
        monday,tuesday,wednesday,thursday,friday,saturday,sunday,mon,tue,wed,thu,fri,sat,sun,\
        montag,dienstag,mittwoch,donnerstag,freitag,samstag,sonntag,mo,di,mi,do,fr,sa,so,\
        lundi,mardi,mercredi,jeudi,vendredi,samedi,dimanche,lunes,martes,miercoles,jueves,viernes,sabado,domingo
        """)
    static let dateFillers = set("st,nd,rd,th,er,of,de,at,um,t")

    /// The month of each name, and of each abbreviation that only one month has.
    static let months: [String: Int] = {
        let names = [
            "january,januar,janner,janvier,enero,gennaio,janeiro,januari",
            "february,februar,fevrier,febrero,febbraio,fevereiro,februari", "march,marz,mrz,mars,marzo,marco,maart,mrt",
            "april,avril,abril,aprile", "may,mai,mayo,maggio,maio,mei", "june,juni,juin,junio,giugno,junho",
            "july,juli,juillet,julio,luglio,julho", "august,aout,agosto,augustus",
            "september,septembre,septiembre,settembre,setembro", "october,oktober,octobre,octubre,ottobre,outubro",
            "november,novembre,noviembre,novembro", "december,dezember,decembre,diciembre,dicembre,dezembro",
        ]
        var months: [String: Set<Int>] = [:]
        for (index, list) in names.enumerated() {
            for name in set(list) {
                for length in 3...name.count { months[String(name.prefix(length)), default: []].insert(index + 1) }
            }
        }
        return months.compactMapValues(\.only)
    }()

    static func seconds(inUnit word: String) -> Double? {
        switch word {
        case "ms", "msec", "millis", "milliseconds": 0.001
        case "s", "sec", "secs", "second", "seconds", "sek", "sekunden", "secondes", "segundos", "秒": 1
        case "m", "min", "mins", "minute", "minutes", "minuten", "minutos", "分": 60
        case "h", "hr", "hrs", "hour", "hours", "std", "stunden", "heures", "horas": 3_600
        case "d", "day", "days": 86_400
        default: nil
        }
    }

    private static func set(_ list: String) -> Set<String> { Set(list.split(separator: ",").map(String.init)) }
}
